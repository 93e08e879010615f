package dev.usher.gateway.data.director.health;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.probe.ProbeIntervalAndThresholds;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.probe.ProbeTimeouts;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.health.DatagramServiceProbe.UdpTest;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Target, timeout and schedule of one Director's health check. *Immutable.*
///
/// @param tls the TLS settings for checking each service's own port; services without TLS are absent
/// @param probes whether the check connects to the Director; false with `check: none`, where `target` only names the
///     Director
/// @param udpTest null unless this is the [DatagramServiceProbe]
record HealthCheckTargetAndSchedule(
        ProbeTarget target,
        ProbeTimeouts timeouts,
        ProbeIntervalAndThresholds schedule,
        Map<ServiceName, HealthCheckTls> tls,
        boolean probes,
        @Nullable UdpTest udpTest) {

    /// The check that `cluster` defines for `director`; null when the Director does not have the service to check.
    ///
    /// @param clientCertificate what the gateway presents to Directors that ask for a certificate; null for none
    static @Nullable HealthCheckTargetAndSchedule checkFor(
            Cluster cluster, Director director, @Nullable X509ExtendedKeyManager clientCertificate) {
        var parameters = cluster.health();
        var port = parameters.portAmong(director.services());
        if (port == null) {
            return null;
        }
        var tls = new HashMap<ServiceName, HealthCheckTls>();
        for (var service : director.services().keySet()) {
            var serviceTls = cluster.service(service).tls();
            if (serviceTls != null) {
                tls.put(service, new HealthCheckTls(serviceTls, clientCertificate));
            }
        }
        boolean ofService = parameters.port() == null;
        var ownTls = ofService ? tls.get(parameters.service()) : null;
        var checked = ofService ? cluster.service(parameters.service()) : Cluster.Service.DEFAULT;
        var headers = checked.headers().ofHealthChecks();
        var host = checked.hostFor(director.address(), port);
        var target = switch (parameters.check()) {
            case HTTP -> new ProbeTarget.Http(director.address(), port, parameters.path(), ownTls, headers, host);
            case TCP, NONE -> new ProbeTarget.Tcp(director.address(), port, ownTls);
            case GRPC -> new ProbeTarget.Grpc(director.address(), port, ownTls, headers, host);
        };
        var schedule = new ProbeIntervalAndThresholds(
                parameters.interval(), parameters.healthyAfter(), parameters.unhealthyAfter());
        var timeouts = new ProbeTimeouts(parameters.timeout(), parameters.silenceTimeout());
        return new HealthCheckTargetAndSchedule(
                target, timeouts, schedule, Map.copyOf(tls), parameters.check() != HealthSettings.CheckKind.NONE, null);
    }

    /// Returns this check as that of a service which gets only datagrams, or with null as an ordinary one.
    HealthCheckTargetAndSchedule withUdpTest(@Nullable UdpTest test) {
        return new HealthCheckTargetAndSchedule(target, timeouts, schedule, tls, probes, test);
    }

    /// Whether this check and `other` have the same host and port, so that a result of one holds for the other.
    boolean hasSameTarget(HealthCheckTargetAndSchedule other) {
        return target.port() == other.target.port() && target.host().equals(other.target.host());
    }

    /// Whether this check connects to the host and port of `address`.
    boolean targets(EndpointHealth.Address address) {
        return probes && target.port() == address.port() && target.host().equals(address.host());
    }

    /// Returns the check for one service's port, on the same schedule. That is this check if it [#targets] the
    /// port. Otherwise it is a TCP check, with a TLS handshake if requests to the port need one.
    HealthCheckTargetAndSchedule checkFor(EndpointHealth.Address address) {
        return targets(address)
                ? this
                : new HealthCheckTargetAndSchedule(
                        new ProbeTarget.Tcp(address.host(), address.port(), tls.get(address.service())),
                        timeouts,
                        schedule,
                        tls,
                        true,
                        null);
    }

    /// Returns a check that also waits for an answer to the preface of HTTP/2 if this is a TCP check, and otherwise
    /// this check.
    HealthCheckTargetAndSchedule withHttp2Preface() {
        return target instanceof ProbeTarget.Tcp(var host, var port, var ownTls)
                ? new HealthCheckTargetAndSchedule(
                        new ProbeTarget.Http2(host, port, ownTls), timeouts, schedule, tls, probes, null)
                : this;
    }

    /// The target, as in `10.0.0.11:8080`.
    String hostAndPort() {
        return HostAndPort.format(target.host(), target.port());
    }
}
