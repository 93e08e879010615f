package dev.usher.gateway.data.observability;

import dev.usher.gateway.data.count.DatagramCounters;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// One metric that each UDP listener has.
///
/// @param name without `_total`
record UdpMetric(String name, boolean isCounter, String help, ToLongFunction<DatagramCounters> value) {
    static final List<UdpMetric> ALL = List.of(
            counter(
                    "usher_udp_drops",
                    "Datagrams that the kernel dropped before the gateway could read them.",
                    udp -> udp.kernelDrops.stream()
                            .mapToLong(LongSupplier::getAsLong)
                            .sum()),
            gauge(
                    "usher_udp_receive_buffer_asked_bytes",
                    "The receive buffer that was asked for each socket.",
                    udp -> udp.receiveBufferAskedBytes.get()),
            gauge(
                    "usher_udp_receive_buffer_granted_bytes",
                    "The receive buffer that the kernel granted each socket.",
                    udp -> udp.receiveBufferGrantedBytes.get()),
            gauge("usher_udp_sessions", "Open sessions.", udp -> udp.sessions.sum()),
            counter("usher_udp_session_moves", "Sessions that left a Director and went on.", udp -> udp.moves.sum()),
            counter(
                    "usher_udp_sessionless_datagrams",
                    "Datagrams relayed without a session, as a limit of sessions was reached.",
                    udp -> udp.sessionless.sum()),
            counter("usher_udp_replies", "Replies of Directors sent to Devices.", udp -> udp.repliesRelayed.sum()),
            counter(
                    "usher_udp_replies_dropped",
                    "Replies of Directors that the listener does not relay, or could not send.",
                    udp -> udp.repliesDropped.sum()),
            gauge("usher_flow_templates", "Cached templates and options templates.", udp -> udp.templates.sum()),
            gauge("usher_flow_template_bytes", "Memory of the template cache.", udp -> udp.templateBytes.get()),
            counter(
                    "usher_flow_templates_replayed",
                    "Templates sent to a Director from the cache.",
                    udp -> udp.templatesReplayed.sum()),
            counter(
                    "usher_flow_replays_abandoned",
                    "Times that an exporter's templates were forgotten, as two Directors failed after getting them.",
                    udp -> udp.replaysAbandoned.sum()),
            counter(
                    "usher_flow_templates_refused",
                    "Templates and options data that were relayed, but did not fit into the cache.",
                    udp -> udp.templatesRefused.sum()),
            counter(
                    "usher_flow_sets_without_template",
                    "Relayed data sets whose template is not in the cache.",
                    udp -> udp.setsWithoutTemplate.sum()),
            counter(
                    "usher_flow_malformed_datagrams",
                    "Relayed datagrams whose sets could not be read to the end.",
                    udp -> udp.malformedFlows.sum()));

    private static UdpMetric counter(String name, String help, ToLongFunction<DatagramCounters> value) {
        return new UdpMetric(name, true, help, value);
    }

    private static UdpMetric gauge(String name, String help, ToLongFunction<DatagramCounters> value) {
        return new UdpMetric(name, false, help, value);
    }
}
