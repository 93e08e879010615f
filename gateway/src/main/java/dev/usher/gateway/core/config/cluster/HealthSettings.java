package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ServiceName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How the gateway checks the health of a cluster's Directors.
///
/// @param port null to check the port of `service`
public record HealthSettings(
        CheckKind check,
        ServiceName service,
        @Nullable Integer port,
        String path,
        Duration interval,
        Duration timeout,
        Duration silenceTimeout,
        int healthyAfter,
        int unhealthyAfter) {

    /// Protocol of a check, and which answer counts as healthy.
    public enum CheckKind {
        /// The Director is healthy if `GET path` is answered with 2xx or 3xx.
        HTTP,
        /// The Director is healthy if it accepts a connection. If the checked service has TLS, the
        /// handshake must succeed too. A service that gets only datagrams may refuse the connection.
        TCP,
        /// The Director is healthy if `grpc.health.v1.Health/Check` answers `SERVING`.
        GRPC,
        /// Nothing is sent; only failures of traffic take a Director out.
        NONE
    }

    static final Section<HealthSettings> KEYS = Section.of(
            HealthSettings.class,
            Keys.choice("check", CheckKind.HTTP)
                    .doc("With `http`, an HTTP/1.1 request for `path` must get a status 2xx or 3xx. With `tcp`,"
                            + " the Director must accept a connection; if the service gets only datagrams, a refusal"
                            + " passes too, unless its UDP port is closed. With `grpc`, `grpc.health.v1.Health/Check` must"
                            + " return `SERVING`. With `none`, only failures of traffic take a Director out, and"
                            + " sidecars check by `tcp`. In a pool the default is `tcp`, unless `path` is given."),
            Keys.value("service", NameSyntax.EXPECTED, ServiceName::new)
                    .orElse(new ServiceName("http"))
                    .doc(
                            "The service whose port is checked. In a pool without `http`, the default is the first by name."),
            Keys.integer("port", 1, 65_535)
                    .doc("The port that is checked at each Director, in place of that of `service`. Such a check has"
                            + " no TLS and none of a service's headers."),
            Keys.freeText("path", SettingSyntax.PATH_EXPECTED, SettingSyntax::parsePath)
                    .orElse("/health")
                    .doc("The path that an http check requests."),
            Keys.duration("interval", "500ms", "10ms", "5m")
                    .doc("The time from the start of one check to the start of the next."),
            Keys.duration("timeout", "400ms", "10ms", "5m").doc("How long one check may take."),
            Keys.duration("silence_timeout", "10s", "10ms", "5m")
                    .doc("A slow Director that answers neither a check nor traffic for this long, and at least"
                            + " for `timeout`, is unhealthy. A single connection whose packets stay unacknowledged"
                            + " for longer is given up, unless it relays TCP without framing."),
            Keys.integer("healthy_after", 2, 1, 100)
                    .doc("Successful checks in a row that make a Director healthy again."),
            Keys.integer("unhealthy_after", 2, 1, 100)
                    .doc("Failed checks in a row that make it unhealthy, and late ones that make it slow."));

    /// The name of the extra service under which [#addPortTo] lists the health check's own port.
    public static final ServiceName PORT_SERVICE = new ServiceName("health-port");

    /// Creates settings that check the port of `service`, and have no port of their own.
    public HealthSettings(
            CheckKind check,
            ServiceName service,
            String path,
            Duration interval,
            Duration timeout,
            Duration silenceTimeout,
            int healthyAfter,
            int unhealthyAfter) {
        this(check, service, null, path, interval, timeout, silenceTimeout, healthyAfter, unhealthyAfter);
    }

    /// The port to check at a Director with these services; null if it has none.
    public @Nullable Integer portAmong(Map<ServiceName, Integer> services) {
        return port == null ? services.get(service) : port;
    }

    /// Returns `services` with the health check's own port, if there is one, added as a further service. This
    /// is for code that knows only services: rollouts and sidecars.
    public Map<ServiceName, Integer> addPortTo(Map<ServiceName, Integer> services) {
        var all = new LinkedHashMap<>(services);
        if (port != null) {
            all.put(PORT_SERVICE, port);
        }
        return all;
    }

    /// Returns what is checked as a text for messages, as in `service http` or `port 9000`.
    public String describeTarget() {
        return port == null ? "service " + service : "port " + port;
    }

    HealthSettings withCheck(CheckKind kind, ServiceName checked) {
        return new HealthSettings(
                kind, checked, port, path, interval, timeout, silenceTimeout, healthyAfter, unhealthyAfter);
    }
}
