package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Settings of one Director, from the configuration file, a request or the store. A text is empty for none.
///
/// @param coordinationPort the port of the Director's sidecar; 0 in a pool, or if a standalone Director has
///     none
/// @param enabled false when an operator disabled it; always true in a file
public record DirectorSettings(
        DirectorName name,
        String address,
        int coordinationPort,
        int weight,
        String zone,
        Map<ServiceName, Integer> services,
        String description,
        boolean enabled) {

    public static final int DEFAULT_WEIGHT = 100;

    /// Matches a valid description of at most 1024 characters. Line ends and tabs are its only control
    /// characters, so that YAML and both databases can hold it.
    private static final Pattern DESCRIPTION =
            Pattern.compile("[\\t\\r\\n[^\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]]{0,1024}+");

    public static final Key<DirectorName> NAME = Keys.value("name", NameSyntax.EXPECTED, DirectorName::new)
            .required()
            .doc("The name of the Director. It must be unique in the whole file.");

    static final Key<String> ADDRESS = Keys.value("address", HostSyntax.EXPECTED, TypedText::parseHost)
            .required()
            .map(host -> host, host -> host.isEmpty() ? null : host)
            .doc("Where gateways and sidecars reach the Director's machine.");

    static final Key<Integer> PORT = ClusterKeys.coordinationPort()
            .map(port -> port, port -> port == 0 ? null : port)
            .doc("Its coordination port; without tls the next port is used too.");

    /// The keys of a Director in a cluster.
    public static final Section<DirectorSettings> KEYS = Section.of(
            DirectorSettings.class,
            NAME,
            ADDRESS,
            PORT,
            Keys.integer("weight", DEFAULT_WEIGHT, 0, 1000)
                    .doc("Its share of the traffic. With 0 it gets only what no other Director can take."),
            ClusterKeys.orEmpty(Keys.value("zone", NameSyntax.EXPECTED, NameSyntax::parse))
                    .removable()
                    .doc("The zone in which the Director runs, for `prefer_local_zone`."),
            ClusterKeys.services(Keys.integer("", 1, 65_535).required())
                    .doc("Its data ports, by names that you choose. Must include those that listeners and health"
                            + " use."),
            ClusterKeys.orEmpty(Keys.freeText(
                            "description",
                            "text of at most 1024 characters, without control characters",
                            DirectorSettings::parseDescription))
                    .removable()
                    .doc("Free text for operators, such as where the machine stands."));

    /// The keys of a Director in no cluster. Their values are its defaults when it joins one.
    public static final Section<DirectorSettings> STANDALONE_KEYS = KEYS.without("weight", "zone")
            .with(Keys.bool("enabled", true).doc("Changed by the operations enable and disable."));

    public DirectorSettings {
        services = Map.copyOf(services);
    }

    /// An enabled Director with the defaults of all further keys.
    public static DirectorSettings of(DirectorName name, String address, int port, Map<ServiceName, Integer> services) {
        return new DirectorSettings(name, address, port, DEFAULT_WEIGHT, "", services, "", true);
    }

    /// Returns the empty settings to which a request for a new Director is applied. `name` is null if the
    /// request has no valid one.
    public static DirectorSettings blank(@Nullable DirectorName name) {
        return of(name == null ? new DirectorName("unnamed") : name, "", 0, Map.of());
    }

    public DirectorSettings withPort(int value) {
        return copy(value, weight, zone, enabled);
    }

    public DirectorSettings withBalancing(int newWeight, String newZone) {
        return copy(coordinationPort, newWeight, newZone, enabled);
    }

    public DirectorSettings withEnabled(boolean value) {
        return value == enabled ? this : copy(coordinationPort, weight, zone, value);
    }

    private DirectorSettings copy(int newPort, int newWeight, String newZone, boolean newEnabled) {
        return new DirectorSettings(name, address, newPort, newWeight, newZone, services, description, newEnabled);
    }

    private static String parseDescription(String text) {
        if (!DESCRIPTION.matcher(text).matches()) {
            throw new IllegalArgumentException("not a description");
        }
        return text;
    }
}
