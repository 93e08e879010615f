package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// The configuration of one schedule. Limits and times are small, so that a few messages reach them.
///
/// @param spoolBytes 0 for no spool
/// @param copy whether datagrams are treated as those of a `copy_to`
/// @param queueBytes stands for `limits.queue_size`
record SimulatedSetup(
        Transport transport,
        int spoolBytes,
        boolean copy,
        int queueBytes,
        boolean spread,
        boolean resend,
        boolean tcpCheck,
        boolean fallback,
        int directors,
        int confirmIntervalMillis,
        int confirmTimeoutMillis,
        Traits traits) {
    static final int AMPLE_BYTES = 1 << 20;
    static final int WINDOW_BYTES = 2048;
    static final int QUEUE_MILLIS = 3000;
    static final int CONFIRM_TIMEOUT_MILLIS = 5000;

    private static final Map<String, ListenerSettings> PARSED = new ConcurrentHashMap<>();

    enum Transport {
        UDP,
        UDP_TO_TCP,
        TCP
    }

    /// How healthy Directors end their connections.
    enum Closing {
        IN_ORDER,
        /// As Fluentd does.
        BY_RESET,
        A_SECOND_LATE,
        WHEN_IDLE_FOR_5_S,
        /// The listener's settings say so.
        WHEN_IDLE_FOR_2_S,
        /// In order, 0.3 s after a line without a priority, from which on it discards what it reads.
        AT_A_LINE_WITHOUT_PRIORITY
    }

    /// @param withoutPriorityEvery how rare such messages are, of all Devices but the first; 0 for none
    record Traits(Closing closing, int withoutPriorityEvery, boolean shareConnections) {
        static final Traits USUAL = new Traits(Closing.IN_ORDER, 0, true);

        static Traits random(RandomGenerator random) {
            // A strict parser needs further traffic to convict a message, so it has scenarios of its own.
            var closing = List.of(Closing.values()).get(Math.max(0, random.nextInt(-3, Closing.values().length - 1)));
            return new Traits(closing, List.of(0, 0, 1, 7).get(random.nextInt(4)), random.nextInt(5) > 0);
        }
    }

    static SimulatedSetup random(RandomGenerator random) {
        int spoolBytes = List.of(0, 3000, AMPLE_BYTES, AMPLE_BYTES).get(random.nextInt(4));
        return new SimulatedSetup(
                Transport.values()[random.nextInt(3)],
                spoolBytes,
                spoolBytes == 0 && random.nextInt(4) == 0,
                random.nextInt(3) == 0 ? 2048 : AMPLE_BYTES,
                random.nextInt(6) == 0,
                random.nextInt(8) > 0,
                random.nextInt(6) == 0,
                random.nextInt(4) == 0,
                1 + random.nextInt(3),
                random.nextBoolean() ? 1500 : 8000,
                CONFIRM_TIMEOUT_MILLIS,
                Traits.random(random));
    }

    /// One Director with a `tcp` check, and the default times.
    static SimulatedSetup usual(Transport transport, int spoolBytes, Traits traits) {
        return new SimulatedSetup(
                transport, spoolBytes, false, AMPLE_BYTES, false, true, true, false, 1, 30_000, 60_000, traits);
    }

    boolean hasSpool() {
        return spoolBytes > 0;
    }

    ListenerSettings listener(Transport current, boolean exports) {
        var confirmed = "resend: " + (resend ? "on" : "off") + ", messages: {resend_window: " + WINDOW_BYTES
                + "B, confirm_interval: " + confirmIntervalMillis + "ms, confirm_timeout: " + confirmTimeoutMillis
                + "ms" + (traits.closing == Closing.WHEN_IDLE_FOR_2_S ? ", director_idle_timeout: 2s" : "");
        var udp = "protocol: udp, batch_delay: 0s, timeouts: {idle: 2s, queue: " + QUEUE_MILLIS + "ms}, session: "
                + (spread ? "none" : "source");
        var otlp = ", director_protocol: otlp_http, messages: {confirm_timeout: " + confirmTimeoutMillis + "ms";
        var yaml = switch (current) {
            case UDP -> udp;
            case UDP_TO_TCP -> exports ? udp + otlp + "}" : udp + ", director_protocol: tcp, " + confirmed + "}";
            case TCP ->
                exports
                        ? "protocol: tcp, framing: lf, spread: " + spread + otlp + ", queue_size: " + queueBytes + "B}"
                        : "protocol: tcp, framing: lf, spread: " + spread + ", share_connections: "
                                + traits.shareConnections + ", " + confirmed + ", queue_size: " + queueBytes + "B}";
        };
        return PARSED.computeIfAbsent(
                yaml + (hasSpool() ? "" : ", spool: off"),
                text -> TestGatewayOptions.with().listener(text).listenerSettings(new ListenerName("agents")));
    }
}
