package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.listener.CertificateField;
import dev.usher.gateway.core.net.IpAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Where a listener finds the attributes of a sender without a token: in its client certificate, and in the
/// registered Device with its address. Attributes never take part in an access check. *Immutable.*
///
/// @param certificateFields the field of the certificate for each attribute
/// @param devices the attributes of the Devices that have any, by address. The map is shared, and never changed.
public record SenderAttributes(
        Map<String, CertificateField> certificateFields, Map<IpAddress, Map<String, String>> devices) {

    public static final SenderAttributes NONE = new SenderAttributes(Map.of(), Map.of());

    /// Whether no sender has any attributes.
    public boolean isEmpty() {
        return certificateFields.isEmpty() && devices.isEmpty();
    }

    /// Whether a sender may get a tenant from here. To spare a search, any Device with attributes counts.
    public boolean mayNameTenants() {
        return certificatesNameTenants() || !devices.isEmpty();
    }

    public boolean certificatesNameTenants() {
        return certificateFields.containsKey(Token.TENANT);
    }

    /// Returns stand-ins, such as `TENANT`, for the attributes of a hypothetical sender's certificate.
    public Map<String, String> standIns() {
        return certificateFields.isEmpty()
                ? Map.of()
                : certificateFields.keySet().stream()
                        .collect(Collectors.toUnmodifiableMap(name -> name, name -> name.toUpperCase(Locale.ROOT)));
    }

    public Map<String, String> ofDevice(IpAddress source) {
        return devices.isEmpty() ? Map.of() : devices.getOrDefault(source, Map.of());
    }

    /// Returns the attributes of `preferred`, together with those of `others` that it lacks.
    public static Map<String, String> merge(Map<String, String> preferred, Map<String, String> others) {
        if (preferred.isEmpty() || others.isEmpty()) {
            return preferred.isEmpty() ? others : preferred;
        }
        var merged = new HashMap<>(others);
        merged.putAll(preferred);
        return Map.copyOf(merged);
    }
}
