package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.change.ChangeDescription;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.net.IpRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Describes what changed between two versions of a row, for the activity log.
final class RowChangeDescriber {

    private RowChangeDescriber() {}

    static ChangeDescription between(DirectorRow from, DirectorRow to) {
        return new ChangeDescription()
                .addChange("address", from.address(), to.address())
                .addChange("port", nullIfZero(from.port()), nullIfZero(to.port()))
                .addChange("services", sortedText(from.services()), sortedText(to.services()))
                .addChange("enabled", from.enabled(), to.enabled());
    }

    private static void addCertificateChange(String key, String from, String to, ChangeDescription description) {
        if (!from.equals(to)) {
            description.addText(key + ": " + (to.isEmpty() ? "removed" : "replaced"));
        }
    }

    static ChangeDescription between(ClusterSettings from, ClusterSettings to) {
        var oldTls = from.tls();
        var newTls = to.tls();
        var description = new ChangeDescription()
                .addChange("port", from.coordinationPort(), to.coordinationPort())
                .addChange("plaintext", plaintextText(from), plaintextText(to))
                .addChange("tls.enabled", oldTls.enabled(), newTls.enabled());
        addCertificateChange("tls.certificate", oldTls.certificate(), newTls.certificate(), description);
        addCertificateChange("tls.ca", oldTls.authorityCertificate(), newTls.authorityCertificate(), description);
        addCertificateChange(
                "tls.also_trusted", oldTls.otherTrustedCertificates(), newTls.otherTrustedCertificates(), description);
        description.addSecretChange("tls.private_key", !oldTls.storedKey().equals(newTls.storedKey()));
        addDirectorChanges(from.directors(), to.directors(), description);
        var before = from.access();
        var after = to.access();
        description
                .addChange(
                        "access.restriction.enabled",
                        before.restriction().enabled(),
                        after.restriction().enabled())
                .addListChange(
                        "access.restriction.sources", sources(before.restriction()), sources(after.restriction()))
                .addChange(
                        "access.tokens.enabled",
                        before.tokens().enabled(),
                        after.tokens().enabled());
        addPolicyChanges(policyValues(from), policyValues(to), description);
        return description.addChange("enabled", from.enabled(), to.enabled());
    }

    private static List<String> sources(ClusterAccessSettings.Restriction restriction) {
        return restriction.sources().stream().map(IpRange::text).toList();
    }

    static ChangeDescription between(DeviceRow from, DeviceRow to) {
        return new ChangeDescription()
                .addChange("type", from.type(), to.type())
                .addChange("address", from.address(), to.address())
                .addChange("director", from.director(), to.director())
                .addChange("cluster", from.cluster(), to.cluster());
    }

    private static void addDirectorChanges(
            List<DirectorSettings> from, List<DirectorSettings> to, ChangeDescription description) {
        for (int i = 0; i < from.size(); i++) {
            var before = from.get(i);
            var after = to.get(i);
            var key = "directors." + before.name();
            description
                    .addChange(key + ".address", before.address(), after.address())
                    .addChange(key + ".port", before.coordinationPort(), after.coordinationPort())
                    .addChange(key + ".weight", before.weight(), after.weight())
                    .addChange(key + ".zone", before.zone(), after.zone())
                    .addChange(key + ".services", sortedText(before.services()), sortedText(after.services()));
        }
    }

    private static void addPolicyChanges(
            Map<String, Object> from, Map<String, Object> to, ChangeDescription description) {
        var keys = new TreeSet<>(from.keySet());
        keys.addAll(to.keySet());
        for (var key : keys) {
            if (key.endsWith(".tls.ca")) {
                addCertificateChange(
                        key,
                        from.getOrDefault(key, "").toString(),
                        to.getOrDefault(key, "").toString(),
                        description);
            } else {
                description.addChange(key, from.get(key), to.get(key));
            }
        }
    }

    /// Each value by its key path, as in `health.path`.
    private static Map<String, Object> policyValues(ClusterSettings settings) {
        var values = new LinkedHashMap<String, Object>();
        addValues("", settings.policies().sections(), values);
        return values;
    }

    private static void addValues(String parentPath, Map<?, ?> section, Map<String, Object> values) {
        section.forEach((key, value) -> {
            var path = parentPath + key;
            if (value instanceof Map<?, ?> child) {
                addValues(path + ".", child, values);
            } else {
                values.put(path, value);
            }
        });
    }

    private static String plaintextText(ClusterSettings settings) {
        return settings.plaintextAccepted() ? "accepted" : "";
    }

    private static @Nullable Integer nullIfZero(int port) {
        return port == 0 ? null : port;
    }

    private static String sortedText(Map<?, ?> services) {
        var sorted = new TreeMap<String, Object>();
        services.forEach((name, port) -> sorted.put(name.toString(), port));
        return sorted.isEmpty() ? "" : sorted.toString();
    }
}
