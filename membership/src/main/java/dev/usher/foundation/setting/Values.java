package dev.usher.foundation.setting;

import dev.usher.foundation.configreader.ConfigSection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The values of one section while it is read, for checks and for what depends on several keys. *Confined to one
/// thread.*
public final class Values {

    private final ConfigSection source;
    private final boolean checked;
    private final List<Object> context;
    private final Map<Object, @Nullable Object> byKey = new HashMap<>();
    private final Map<String, Object> mergedBases = new HashMap<>();
    private @Nullable Values parent;
    private @Nullable Object base;
    private boolean complete = true;

    Values(ConfigSection source, boolean checked, Object... context) {
        this.source = source;
        this.checked = checked;
        this.context = List.of(context);
    }

    /// The value of a key that was read before, here or in a section around this one; null if it has no valid one.
    @SuppressWarnings("unchecked") // The key has read the value.
    public <T> @Nullable T find(Key<T> key) {
        return parent == null || byKey.containsKey(key.identity()) ? (T) byKey.get(key.identity()) : parent.find(key);
    }

    /// Returns a key's value like [#find], but throws if there is none. Use it for a key with a default, or for
    /// a required key while the record is built.
    public <T> T get(Key<T> key) {
        return Objects.requireNonNull(find(key), key.name());
    }

    /// Whether the document gives the key a value, valid or not.
    public boolean has(String key) {
        return source.hasValue(key);
    }

    public void mistake(String key, String problem) {
        source.addMistake(key, problem);
    }

    public void warning(String key, String problem) {
        source.addWarning(key, problem);
    }

    public ConfigSection source() {
        return source;
    }

    /// The object of that type that was given to [Section#read].
    public <C> C context(Class<C> type) {
        return Objects.requireNonNull(findContext(type), type.getName());
    }

    public <C> @Nullable C findContext(Class<C> type) {
        for (var each : context) {
            if (type.isInstance(each)) {
                return type.cast(each);
            }
        }
        return parent == null ? null : parent.findContext(type);
    }

    /// Returns the record over which this section is read; null if there is none.
    public <R> @Nullable R base(Class<R> type) {
        return type.cast(base);
    }

    void setBase(@Nullable Object record) {
        base = record;
    }

    Values child(ConfigSection childSource) {
        var child = new Values(childSource, checked);
        child.parent = this;
        return child;
    }

    /// Records the value of a key. If this section is flat, the value is also recorded in the parent section.
    void put(Key<?> key, @Nullable Object value) {
        byKey.put(key.identity(), value);
        if (parent != null && parent.source.equals(source)) {
            parent.put(key, value);
        }
    }

    <T> @Nullable T noteIfMissing(Key<?> key, @Nullable T value) {
        complete &= value != null || !key.is(Key.Trait.ESSENTIAL);
        return value;
    }

    /// Returns the base values over which the merged and flat sections below this one are read, by their keys'
    /// names.
    Map<String, Object> mergedBases() {
        return mergedBases;
    }

    boolean isComplete() {
        return complete;
    }

    boolean isChecked() {
        return checked;
    }
}
