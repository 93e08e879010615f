package dev.usher.gateway.data.relay.exportsplit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sorts the resources of an export by the tenant that one of their attributes names. It is both the visitor and the
/// router of a split, whose parts then have the index of a tenant in place of that of a Director. *Confined to one
/// event loop.*
///
/// Only a string or an integer names a tenant. If a resource has the attribute twice, the first counts, as it does
/// for the Collector. A *stray* resource names no tenant that is allowed.
public final class ResourceTenants extends ResourceVisitor implements PartRouter {
    private static final int STRAY = 0;

    public final String attributeName;

    private final long attribute;
    private final Predicate<String> allowed;

    /// The tenants by their indexes. The first is the tenant of the stray resources, which may be null.
    private final List<@Nullable String> tenants = new ArrayList<>();

    private final Map<String, Integer> indexes = new HashMap<>();
    private int strays;

    /// The number of open attributes, elements of arrays and entries of maps.
    private int depth;

    private long key;
    private @Nullable String pendingText;
    private @Nullable String value;
    private boolean found;

    /// Creates the visitor for the resources of one export.
    ///
    /// @param ofStrays the tenant of the stray resources; null if they have none
    public ResourceTenants(OtlpSignal signal, String attribute, Predicate<String> allowed, @Nullable String ofStrays) {
        super(signal, OtlpField.RESOURCE);
        this.attributeName = attribute;
        this.attribute = TextHash.of(attribute);
        this.allowed = allowed;
        tenants.add(ofStrays);
        if (ofStrays != null && allowed.test(ofStrays)) {
            indexes.put(ofStrays, STRAY);
        }
    }

    /// Returns the tenant of the parts with this index, or null if they have stray resources without a tenant.
    public @Nullable String tenant(int index) {
        return tenants.get(index);
    }

    /// Returns the number of stray resources that were read.
    public int strays() {
        return strays;
    }

    @Override
    public int directorOf(long keyHigh, long keyLow) {
        return (int) keyLow;
    }

    @Override
    void open(OtlpField field) {
        if (field.type == OtlpField.Type.REPEATED_MESSAGE && ++depth == 1 && !found) {
            key = 0;
            value = null;
        } else if (depth == 1 && !found && (field == OtlpField.ARRAY_VALUE || field == OtlpField.MAP_VALUE)) {
            value = null;
        }
    }

    /// A value may come before its key.
    @Override
    boolean wantsText() {
        return depth == 1 && !found && (key == 0 || key == attribute);
    }

    @Override
    void acceptText(String text) {
        pendingText = text;
    }

    @Override
    void accept(OtlpField field, long textHash) {
        if (depth == 1 && !found && field == OtlpField.KEY) {
            key = textHash;
        } else if (depth == 1 && !found) {
            value = pendingText;
        }
        pendingText = null;
    }

    @Override
    void close(OtlpField field) {
        if (field.type == OtlpField.Type.REPEATED_MESSAGE && --depth == 0) {
            found |= key == attribute;
        }
    }

    @Override
    boolean isComplete() {
        return found;
    }

    @Override
    long endResource() throws ExportRefused {
        var named = found ? value : null;
        found = false;
        var known = named == null ? null : indexes.get(named);
        if (known != null) {
            return known;
        }
        if (named == null || !allowed.test(named)) {
            strays++;
            return STRAY;
        }
        if (indexes.size() == SplitLimits.TENANTS_MAX) {
            throw ExportRefused.tooLarge("export", SplitLimits.TENANTS_MAX, "tenants");
        }
        indexes.put(named, tenants.size());
        tenants.add(named);
        return tenants.size() - 1L;
    }
}
