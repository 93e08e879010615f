package dev.usher.gateway.control.store;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpRange;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A Device: an appliance that sends telemetry, such as a firewall or a switch.
///
/// @param type free text of the operator, such as `firewall`
/// @param address the source address of the Device's data, as `IpAddress` writes it; null if it is not known
/// @param director the Director to which the Device is assigned; null for none
/// @param cluster the cluster to which the Device is assigned; null for none, and if the Device has a Director
/// @param attributes named texts such as the tenant, which the Device has in place of those of a token
/// @param revision a number that increases by one with each change
public record DeviceRow(
        String name,
        String type,
        @Nullable String address,
        @Nullable DirectorName director,
        @Nullable ClusterName cluster,
        Map<String, String> attributes,
        long revision,
        long createdEpochMillis) {

    private static final Pattern TYPE = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFE}\\x{FFFF}]{1,64}");
    private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]{2,45}");
    private static final IpAddress BROADCAST = IpAddress.v4(0xffff_ffff);
    private static final String TYPE_EXPECTED = "a text of 1 to 64 characters, on one line";

    public static final Section<DeviceRow> KEYS = Section.of(
            DeviceRow.class,
            Keys.value("name", NameSyntax.EXPECTED, NameSyntax::parse)
                    .required()
                    .doc("It must be unique."),
            Keys.freeText("type", TYPE_EXPECTED, DeviceRow::parseType)
                    .required()
                    .doc("Free text of at most 64 characters, such as `firewall`."),
            Keys.value("address", "one IP address that a Device can send from", DeviceRow::parseAddress)
                    .removable()
                    .doc("The IP address that it sends from, by which its accounts get its name; unique."),
            Keys.value("director", NameSyntax.EXPECTED, DirectorName::new)
                    .removable()
                    .doc("The standalone Director that it is assigned to."),
            Keys.value("cluster", NameSyntax.EXPECTED, ClusterName::new)
                    .removable()
                    .doc("The cluster that it is assigned to."),
            TokenAttributes.KEY.doc("Up to 16 named texts, such as `tenant: net`, for traffic from its address"
                    + " that has no token. A change replaces all of them."));

    public DeviceRow {
        attributes = Map.copyOf(attributes);
    }

    /// Creates a Device without attributes.
    public DeviceRow(
            String name,
            String type,
            @Nullable String address,
            @Nullable DirectorName director,
            @Nullable ClusterName cluster,
            long revision,
            long createdEpochMillis) {
        this(name, type, address, director, cluster, Map.of(), revision, createdEpochMillis);
    }

    /// Returns the attributes as the store keeps them: a JSON object, or null if there are none.
    @Nullable
    String attributesJson() {
        return attributes.isEmpty() ? null : new JsonObject(new TreeMap<String, Object>(attributes)).encode();
    }

    public DeviceRow unassigned() {
        return new DeviceRow(name, type, address, null, null, attributes, revision, createdEpochMillis);
    }

    public DeviceRow nextRevision() {
        return new DeviceRow(name, type, address, director, cluster, attributes, revision + 1, createdEpochMillis);
    }

    /// Converts an address that a user typed to the form in which it is stored and compared. Returns null if the
    /// text is not one IP address that a Device can send from.
    public static @Nullable String addressOrNull(String typed) {
        try {
            return parseAddress(TypedText.strip(typed));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static String parseAddress(String text) {
        if (!ADDRESS.matcher(text).matches()) {
            throw new IllegalArgumentException("not one address");
        }
        var address = IpRange.parse(text).first();
        var inet = address.toInetAddress();
        if (inet.isAnyLocalAddress() || inet.isMulticastAddress() || address.equals(BROADCAST)) {
            throw new IllegalArgumentException("not a source address");
        }
        return address.toString();
    }

    private static String parseType(String text) {
        if (text.isBlank() || !TYPE.matcher(text).matches()) {
            throw new IllegalArgumentException("not a type");
        }
        return text;
    }
}
