package dev.usher.membership.config;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How a sidecar checks its Director's health, at the Director's own address. *Immutable.*
///
/// @param tls whether the Director is asked over TLS; its certificate is not verified
/// @param service the service whose port is checked; null if `port` is set, which is the same for all
/// Directors
public record ProbeSettings(
        Protocol protocol,
        boolean tls,
        @Nullable String service,
        @Nullable Integer port,
        String path,
        Duration interval,
        Duration timeout,
        int healthyAfter,
        int unhealthyAfter) {

    public enum Protocol {
        HTTP,
        TCP,
        GRPC
    }

    static ProbeSettings read(ConfigSection section) {
        var protocol = section.choice("check", Protocol.HTTP, "tls");
        var tls = section.bool("tls", false);
        var service = section.optional("service", NameSyntax.EXPECTED, NameSyntax::parse);
        var port = section.hasValue("port") ? section.integer("port", 1, 65_535).orNull() : null;
        var path = Objects.requireNonNullElse(
                section.freeText("path", "a path such as /health", ProbeSettings::path), "/health");
        var interval =
                section.duration("interval", Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMinutes(1));
        var timeout = section.duration("timeout", Duration.ofSeconds(1), Duration.ofMillis(10), Duration.ofMinutes(1));
        var healthyAfter = section.integer("healthy_after", 2, 1, 100);
        var unhealthyAfter = section.integer("unhealthy_after", 2, 1, 100);
        if (protocol != Protocol.HTTP && section.containsKey("path")) {
            section.addMistake("path", "has no effect (expected: absent, or check: http)");
        }
        if (protocol == Protocol.TCP && section.containsKey("tls")) {
            section.addMistake("tls", "has no effect (expected: absent, or check: http or grpc)");
        }
        if (section.hasValue("service") == section.hasValue("port")) {
            section.addMistake(
                    "port",
                    (section.hasValue("port") ? "port and service" : "neither port nor service")
                            + " (expected: exactly one of them)");
        }
        section.rejectUnknownKeys();
        return new ProbeSettings(protocol, tls, service, port, path, interval, timeout, healthyAfter, unhealthyAfter);
    }

    /// The port of `director` to check.
    public int portOf(SidecarConfigDirectorEntry director) {
        var number = service == null ? port : director.services().get(service);
        if (number == null) {
            throw new IllegalStateException(director.name() + ": no port of service " + service);
        }
        return number;
    }

    static String path(String text) {
        if (!text.matches("/[!-~]{0,1023}")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }
}
