package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.configreader.ConfigMistakeWording.lowerCaseName;
import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.intSize;
import static dev.usher.foundation.setting.Keys.integer;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.size;
import static dev.usher.gateway.core.config.listener.ListenerReload.AT_ONCE;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The settings that only a listener with `protocol: udp` has. Its sessions count as the connections of
/// [ListenerLimits]; [ListenerTimeouts] has their idle time, and the time for a reply as `response`.
public record UdpListenerSettings(
        SessionMode session,
        FlowProtocol flow,
        Limits limits,
        Timeouts timeouts,
        Flows flows,
        SourceAddressMode sourceAddress,
        int receiveBufferBytes,
        Duration batchDelay,
        DirectorTransport transport,
        @Nullable SpoolSettings spool)
        implements ListenerProtocol {

    public static final int RECEIVE_BUFFER_DEFAULT = 8 << 20;

    private static final int MESSAGE_BYTES_MAX = 64 * 1024;

    static final Key<SessionMode> SESSION = choice("session", SessionMode.SOURCE)
            .doc("none: each datagram goes to the next Director. source: those of one address and port go to"
                    + " one Director. request_reply: as source, and the Director's replies go back.");

    private static final Key<FlowProtocol> FLOW = choice("flow", FlowProtocol.NONE)
            .orElse(
                    "`auto` with `protocol: flow`, else `none`",
                    values -> ListenerKind.FLOW.isChosenIn(values) ? FlowProtocol.AUTO : null)
            .doc("netflow_v9, ipfix, sflow, or auto for all of them and NetFlow v5: each observation domain"
                    + " of an exporter is a session, and one Director gets them all, templates first. Needs"
                    + " session: source.");

    static final Section<UdpListenerSettings> KEYS = Section.of(
            UdpListenerSettings.class,
            SESSION,
            FLOW,
            section("limits", Limits.KEYS).doc("Limits of this listener. Each holds for one gateway."),
            section("timeouts", Timeouts.KEYS).doc("How long the listener waits for clients and Directors."),
            section("templates", Flows.KEYS.derive("protocol", values -> values.get(FLOW)))
                    .in("flows")
                    .doc("The cache of templates, options templates and options data; only with flow."),
            choice("source_address", List.copyOf(EnumSet.complementOf(EnumSet.of(SourceAddressMode.PROXY_V1))))
                    .orElse(SourceAddressMode.NONE)
                    .defaultNote("required with `flow`, else `none`")
                    .doc("How Directors learn the Device's address: none, proxy_v2 (a header before each datagram),"
                            + " syslog_header (not for flows) or transparent (needs CAP_NET_ADMIN, and sessions)."
                            + " With flow, none suits only a single exporter, as collectors would mix up several."),
            intSize("receive_buffer", DurationAndSizeFormat.format(RECEIVE_BUFFER_DEFAULT), "64KiB", "512MiB")
                    .in("receiveBufferBytes")
                    .doc("The receive buffer that the gateway asks of the kernel for each socket; it has one socket"
                            + " for each event loop. Without `CAP_NET_ADMIN`, the kernel grants at most"
                            + " `net.core.rmem_max`."),
            duration("batch_delay", "1ms", "0s", "20ms")
                    .doc("While datagrams arrive in quick succession, they are read at this interval, which saves"
                            + " most of the CPU time. At most 1ms is used for each MiB of receive buffer."),
            flat("transport", DirectorTransport.KEYS),
            SpoolSettings.UDP.onlyIf(
                    values -> values.get(SESSION) != SessionMode.REQUEST_REPLY || values.has("spool"), null));

    /// The section `limits` of a UDP listener, as the file has it. The session limits in force are those of
    /// [ListenerLimits].
    record Limits(int sessions, int sessionsPerSource, int queueSize, DeviceRates rates) {
        static final Section<Limits> KEYS = Section.of(
                Limits.class,
                integer("sessions", ListenerLimits.CONNECTIONS_DEFAULT, 1, 1_000_000)
                        .tagged(AT_ONCE)
                        .doc("How many sessions may be open. Each has a socket, so the gateway uses at most half of its"
                                + " limit of open files for them. With `director_protocol: tcp` or `otlp_http`"
                                + " they have none."),
                integer("sessions_per_source", 1_000, 1, 1_000_000)
                        .tagged(AT_ONCE)
                        .doc("How many sessions one address may have."),
                intSize("queue_size", "8MiB", "512KiB", "1GiB")
                        .doc("How many bytes of datagrams may wait for Directors, for each event loop. One session may"
                                + " use a quarter of it. All UDP listeners together use about an eighth of the"
                                + " heap at most."),
                flat("rates", DeviceRates.UDP));
    }

    record Timeouts(Duration idle, Duration reply, @Nullable Duration queue) {
        static final Section<Timeouts> KEYS = Section.of(
                Timeouts.class,
                duration("idle", "100ms", "1d")
                        .orElse("`1h` with `flow`, else `1m`", Timeouts::defaultIdle)
                        .doc("A session ends after this time without a datagram."),
                duration("reply", "5s", "100ms", "1d")
                        .doc("With request_reply, how long a drain or a shutdown waits for a reply."),
                duration("queue", "100ms", "1d")
                        .defaultNote("no limit")
                        .doc("How long datagrams wait in memory while no Director takes them, if the listener has no"
                                + " spool. Without this key, copies and the datagrams of request_reply wait for 10s."));

        /// Returns the default idle timeout of a session: a minute, or an hour for flows. An exporter's
        /// templates end with its session, and it may not repeat them for half an hour.
        private static Duration defaultIdle(Values values) {
            return values.get(FLOW) == FlowProtocol.NONE ? Duration.ofMinutes(1) : Duration.ofHours(1);
        }
    }

    /// Which datagrams form one session, and so go to the same Director.
    public enum SessionMode {
        /// There are no sessions: each datagram goes to the next Director.
        NONE,
        /// The datagrams from one address and port form a session, and go to one Director.
        SOURCE,
        /// The datagrams from one address and port go to one Director, as with [#SOURCE], and its
        /// replies go back to the sender.
        REQUEST_REPLY
    }

    /// The flow protocol that Devices speak.
    public enum FlowProtocol {
        NONE,
        NETFLOW_V9,
        IPFIX,
        SFLOW,
        /// NetFlow v5 or v9, IPFIX or sFlow, as detected in each datagram.
        AUTO
    }

    /// The flow protocol, and the cache of its templates.
    public record Flows(FlowProtocol protocol, int bytesPerExporter, long bytes, Duration refresh) {
        private static final Section<Flows> KEYS = Section.of(
                Flows.class,
                intSize("size_per_exporter", "64KiB", "1KiB", "1MiB")
                        .in("bytesPerExporter")
                        .doc("How much of the cache one observation domain of one exporter may use."),
                size("size", "32MiB", "2KiB", "1GiB")
                        .in("bytes")
                        .doc("The size of the whole cache. Exporters that began less than a second ago may use only the"
                                + " first half."),
                duration("refresh", "1m", "100ms", "1d")
                        .doc("How often a Director gets the templates again, in case it was restarted unnoticed."));
    }

    /// Returns how many bytes of datagrams may wait for Directors on each socket.
    public int queueBytes() {
        return limits.queueSize;
    }

    /// Whether datagrams wait in memory only for the [#queueTimeout], because the operator has set it or because
    /// their senders await a reply.
    public boolean hasQueueTimeout() {
        return timeouts.queue != null || session == SessionMode.REQUEST_REPLY;
    }

    /// Returns the operator's limit for how long datagrams wait in memory. Without one, it returns the limit for those
    /// that cannot wait for ever, such as copies.
    public Duration queueTimeout() {
        return Objects.requireNonNullElse(timeouts.queue, Duration.ofSeconds(10));
    }

    @Override
    public boolean carriesTokens() {
        return false;
    }

    @Override
    public boolean sendsDatagrams() {
        return transport.directorProtocol() == DirectorProtocol.UDP;
    }

    @Override
    public @Nullable SyslogSettings syslog() {
        if (sendsDatagrams()) {
            return null;
        }
        return new SyslogSettings(
                SyslogSettings.Framing.NONE,
                transport.directorProtocol(),
                transport.directorProtocol() == DirectorProtocol.OTLP_HTTP
                        ? SyslogSettings.DirectorFraming.OCTET_COUNTED
                        : transport.directorFraming(),
                session == SessionMode.NONE,
                true,
                transport.resend(),
                new SyslogSettings.Messages(MESSAGE_BYTES_MAX, limits.queueSize, timeouts.queue, transport.messages()));
    }

    /// Whether datagrams can be relayed without a session, by a socket that Devices share.
    public boolean allowsSharedSockets() {
        return session != SessionMode.REQUEST_REPLY
                && flows.protocol == FlowProtocol.NONE
                && sourceAddress != SourceAddressMode.TRANSPARENT;
    }

    /// The settings by which datagrams are sent to `copy`: without replies or a spool.
    public UdpListenerSettings forCopy(CopyTarget copy) {
        return new UdpListenerSettings(
                session == SessionMode.NONE ? session : SessionMode.SOURCE,
                flow,
                new Limits(limits.sessions, limits.sessionsPerSource, copy.queueBytes(), DeviceRates.NONE),
                timeouts,
                flows,
                Objects.requireNonNullElse(copy.sourceAddress(), sourceAddress),
                receiveBufferBytes,
                batchDelay,
                transport,
                null);
    }

    ListenerLimits listenerLimits() {
        return ListenerLimits.ofUdp(limits.sessions, limits.sessionsPerSource, limits.rates);
    }

    ListenerTimeouts listenerTimeouts() {
        var connect = sendsDatagrams()
                ? Duration.ZERO
                : ListenerTimeouts.TCP.defaults().connect();
        return new ListenerTimeouts(Duration.ZERO, Duration.ZERO, timeouts.idle, connect, timeouts.reply);
    }

    /// Reports keys that contradict each other.
    void check(Values values) {
        if (RoutingRule.allOf(values).stream()
                .anyMatch(route -> route.match().needsHttp() || route.match().host() != null)) {
            values.mistake(
                    "routes",
                    "a match (expected: only source or device_cluster, as a datagram has no host, path, header or"
                            + " method)");
        }
        if (flow == FlowProtocol.NONE && ListenerKind.FLOW.isChosenIn(values)) {
            values.mistake("flow", "none (expected: netflow_v9, ipfix, sflow or auto with protocol: flow)");
        }
        if (flow != FlowProtocol.NONE && session != SessionMode.SOURCE) {
            values.mistake(
                    "session",
                    lowerCaseName(session)
                            + " (expected: source with flow, as an exporter's records need its templates)");
        }
        if (spool != null && session == SessionMode.REQUEST_REPLY) {
            values.mistake(
                    "session",
                    "request_reply (expected: none or source with spool, as no Device waits for a late reply)");
        }
        if (values.has("templates") && (flow == FlowProtocol.NONE || flow == FlowProtocol.SFLOW)) {
            values.mistake("templates", "has no effect (expected: together with flow: netflow_v9, ipfix or auto)");
        }
        if (sourceAddress == SourceAddressMode.SYSLOG_HEADER && flow != FlowProtocol.NONE) {
            values.mistake(
                    "source_address",
                    "syslog_header (expected: none, proxy_v2 or transparent, as flows are not syslog)");
        }
        if (flow != FlowProtocol.NONE && !values.has("source_address")) {
            values.mistake(
                    "source_address",
                    "missing (expected: transparent or proxy_v2, so that flow collectors can tell exporters apart; or"
                            + " none for a single exporter)");
        }
        if (sourceAddress == SourceAddressMode.TRANSPARENT && session == SessionMode.NONE) {
            values.mistake(
                    "session",
                    "none (expected: source or request_reply with source_address: transparent, which needs a socket for"
                            + " each Device)");
        }
        if (!sendsDatagrams()) {
            checkSyslogToDirectors(values);
            OtlpListenerChecks.check(this, values);
        }
    }

    private void checkSyslogToDirectors(Values values) {
        var protocol = lowerCaseName(directorProtocol());
        if (flow != FlowProtocol.NONE) {
            values.mistake("director_protocol", protocol + " (expected: udp with flow, as flows are not syslog)");
        }
        if (session == SessionMode.REQUEST_REPLY) {
            values.mistake(
                    "session",
                    "request_reply (expected: none or source with director_protocol: " + protocol
                            + ", as syslog has no replies)");
        }
        if (sourceAddress.needsOwnConnection() && !exportsOtlp()) {
            values.mistake(
                    "source_address",
                    lowerCaseName(sourceAddress)
                            + " (expected: none or syslog_header with director_protocol: tcp, as Devices share"
                            + " connections)");
        }
        if (spool != null && spool.replayRate() != null) {
            values.warning(
                    "spool",
                    "replay_rate has no effect (expected: absent with director_protocol: " + protocol
                            + ", as the Director sets the pace)");
        }
    }
}
