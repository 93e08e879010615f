package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.Flows;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.SessionMode;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.net.IpRange;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys of a listener with `protocol: udp`, and reports those that contradict each other. *Confined to one
/// thread.*
final class UdpListenerSettingsReader implements ListenerSettings.ProtocolReader {
    private static final Duration MIN = Duration.ofMillis(100);
    private static final Duration MAX = Duration.ofDays(1);
    private static final int SESSIONS_MAX = 1_000_000;

    private final ConfigSection section;
    private final SessionMode session;
    private final FlowProtocol flow;
    private int queueBytes;
    private Duration queueTimeout = Duration.ZERO;

    /// The values of `token` for UDP.
    private enum TokenChoice {
        AS_CLUSTER,
        NOT_REQUIRED
    }

    UdpListenerSettingsReader(ConfigSection section) {
        this.section = section;
        this.session = section.choice("session", SessionMode.SOURCE);
        this.flow = section.choice("flow", FlowProtocol.NONE);
    }

    @Override
    public @Nullable ListenerTlsSettings tls() {
        return null;
    }

    @Override
    public List<IpRange> trustedProxies() {
        return List.of();
    }

    @Override
    public TokenRequirement tokenRequirement() {
        return switch (section.choice("token", TokenChoice.AS_CLUSTER)) {
            case AS_CLUSTER -> TokenRequirement.AS_CLUSTER;
            case NOT_REQUIRED -> TokenRequirement.NOT_REQUIRED;
        };
    }

    @Override
    public ListenerLimits limits(ConfigSection limits) {
        int sessions = limits.integer("sessions", 10_000, 1, SESSIONS_MAX);
        int perSource = limits.integer("sessions_per_source", 1_000, 1, SESSIONS_MAX);
        queueBytes = Math.toIntExact(limits.size("queue_size", 8 << 20, 512 << 10, 1 << 30));
        limits.rejectUnknownKeys();
        return new ListenerLimits(sessions, perSource, 0, Long.MAX_VALUE);
    }

    @Override
    public ListenerTimeouts timeouts(ConfigSection timeouts) {
        // An exporter's templates end with its session, and it may not repeat them for half an hour.
        var idleDefault = flow == FlowProtocol.NONE ? Duration.ofMinutes(1) : Duration.ofHours(1);
        var idle = timeouts.duration("idle", idleDefault, MIN, MAX);
        var reply = timeouts.duration("reply", Duration.ofSeconds(5), MIN, MAX);
        queueTimeout = timeouts.duration("queue", Duration.ofSeconds(10), MIN, MAX);
        timeouts.rejectUnknownKeys();
        return new ListenerTimeouts(Duration.ZERO, Duration.ZERO, idle, Duration.ZERO, reply);
    }

    @Override
    public ListenerProtocol protocol(List<RoutingRule> routes) {
        if (routes.stream().anyMatch(route -> !route.match().equals(RouteMatch.ALL))) {
            section.addMistake("routes", "a match (expected: one target, as a datagram has no host, path or header)");
        }
        if (flow != FlowProtocol.NONE && session != SessionMode.SOURCE) {
            section.addMistake(
                    "session",
                    SettingSyntax.lowerCaseName(session)
                            + " (expected: source with flow, as an exporter's records need its templates)");
        }
        var flows = section.section("templates", this::flows).orNull();
        return new UdpListenerSettings(
                session,
                flows == null ? new Flows(flow, 0, 0, MAX) : flows,
                sourceAddress(),
                Math.toIntExact(section.size("receive_buffer", 8 << 20, 64 << 10, 512 << 20)),
                section.duration("batch_delay", Duration.ofMillis(1), Duration.ZERO, Duration.ofMillis(20)),
                queueBytes,
                queueTimeout);
    }

    private Flows flows(ConfigSection templates) {
        var flows = new Flows(
                flow,
                Math.toIntExact(templates.size("size_per_exporter", 64 << 10, 1 << 10, 1 << 20)),
                templates.size("size", 32 << 20, 2 << 10, 1 << 30),
                templates.duration("refresh", Duration.ofMinutes(1), MIN, MAX));
        templates.rejectUnknownKeys();
        if (section.hasValue("templates") && (flow == FlowProtocol.NONE || flow == FlowProtocol.SFLOW)) {
            section.addMistake("templates", "has no effect (expected: together with flow: netflow_v9, ipfix or auto)");
        }
        return flows;
    }

    /// The [SourceAddressMode]s that exist for UDP.
    private enum UdpSourceAddress {
        NONE,
        PROXY_V2,
        SYSLOG_HEADER,
        TRANSPARENT
    }

    private SourceAddressMode sourceAddress() {
        var mode = SourceAddressMode.valueOf(
                section.choice("source_address", UdpSourceAddress.NONE).name());
        if (mode == SourceAddressMode.SYSLOG_HEADER && flow != FlowProtocol.NONE) {
            section.addMistake(
                    "source_address",
                    "syslog_header (expected: none, proxy_v2 or transparent, as flows are not syslog)");
        }
        if (mode == SourceAddressMode.NONE && flow != FlowProtocol.NONE) {
            section.addWarning(
                    "flow",
                    SettingSyntax.lowerCaseName(flow)
                            + " without source_address: collectors see one address for all exporters, and can mix up"
                            + " their templates and sampling rates (expected: source_address: transparent, or proxy_v2)");
        }
        if (mode == SourceAddressMode.TRANSPARENT && session == SessionMode.NONE) {
            section.addMistake(
                    "session",
                    "none (expected: source or request_reply with source_address: transparent, which needs a socket for"
                            + " each Device)");
        }
        return mode;
    }
}
