package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the gateway checks the health of a cluster's Directors.
///
/// @param service the service whose port is checked
/// @param path what an HTTP check requests
/// @param interval from one check to the next while all succeed
/// @param timeout a Director whose checks take longer is slow
/// @param silenceTimeout a slow Director that answers nothing for this long is unhealthy
/// @param healthyAfter how many successful checks in a row make a Director healthy
/// @param unhealthyAfter how many failed checks in a row make it unhealthy
public record HealthSettings(
        CheckKind check,
        ServiceName service,
        String path,
        Duration interval,
        Duration timeout,
        Duration silenceTimeout,
        int healthyAfter,
        int unhealthyAfter) {

    /// Protocol of a check, and which answer counts as healthy.
    public enum CheckKind {
        /// `GET path` is answered 2xx or 3xx.
        HTTP,
        /// The connection is accepted.
        TCP,
        /// `grpc.health.v1.Health/Check` answers `SERVING`.
        GRPC
    }

    static final HealthSettings DEFAULT = new HealthSettings(
            CheckKind.HTTP,
            new ServiceName("http"),
            "/health",
            Duration.ofMillis(500),
            Duration.ofMillis(400),
            Duration.ofSeconds(10),
            2,
            2);

    private static final Duration MIN = Duration.ofMillis(10);
    private static final Duration MAX = Duration.ofMinutes(5);

    /// @param cluster whose Directors must have the service; null to leave that check to the caller
    static HealthSettings read(ConfigSection section, @Nullable ClusterName cluster, ConfigUniquenessChecker registry) {
        var check = section.choice("check", DEFAULT.check);
        var service = section.value("service", NameSyntax.EXPECTED, ServiceName::new, DEFAULT.service);
        var path = Objects.requireNonNullElse(
                section.freeText("path", SettingSyntax.PATH_EXPECTED, SettingSyntax::parsePath), DEFAULT.path);
        var interval = section.duration("interval", DEFAULT.interval, MIN, MAX);
        var timeout = section.duration("timeout", DEFAULT.timeout, MIN, MAX);
        var silenceTimeout = section.duration("silence_timeout", DEFAULT.silenceTimeout, MIN, MAX);
        var healthyAfter = section.integer("healthy_after", DEFAULT.healthyAfter, 1, 100);
        var unhealthyAfter = section.integer("unhealthy_after", DEFAULT.unhealthyAfter, 1, 100);
        if (cluster != null) {
            registry.referTo(section, cluster, service);
        }
        section.rejectUnknownKeys();
        return new HealthSettings(
                check, service, path, interval, timeout, silenceTimeout, healthyAfter, unhealthyAfter);
    }
}
