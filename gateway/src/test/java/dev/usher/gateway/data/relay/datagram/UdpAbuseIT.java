package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static dev.usher.gateway.testkit.FlowDatagrams.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.UdpPeer.Datagram;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What harmful and forged datagrams cannot do to others.
class UdpAbuseIT extends UdpFixture {
    private static final String TEMPLATE = set(2, "0100 0001 0008 0004");
    private static final String DATA = set(256, "0a000001");

    @Test
    void templatesAreForgottenBeforeTheyReachAThirdDirector() {
        var directors = new HashMap<>(Map.of("a", a, "b", b));
        directors.put("c", peer("127.0.0.1", 0));
        var options = both("spool: off, flow: ipfix, source_address: none")
                .director("c", directors.get("c").port());
        try (var gateway = options.start()) {
            for (int i = 0; i < 2; i++) {
                device.send(gateway, ipfix(0, 1, i == 0 ? TEMPLATE : DATA));
                await("one gets it", () -> directors.values().stream().anyMatch(UdpAbuseIT::hasAny));
                var failed = directors.entrySet().stream()
                        .filter(each -> hasAny(each.getValue()))
                        .findAny()
                        .orElseThrow();
                assertThat(failed.getValue().await(0).bytes()).isEqualTo(ipfix(0, 1, TEMPLATE));
                gateway.markDown(failed.getKey(), RejectionCause.DIRECTOR_RESET);
                directors.remove(failed.getKey());
            }

            device.send(gateway, ipfix(0, 1, DATA));

            assertThat(directors.values().iterator().next().await(0).bytes()).isEqualTo(ipfix(0, 1, DATA));
            assertThat(metric(gateway, "usher_flow_replays_abandoned_total", ""))
                    .isEqualTo(1);
            assertThat(gateway.logEntry(0).detail()).contains("templates");
        }
    }

    private static boolean hasAny(UdpPeer director) {
        return !director.received().isEmpty();
    }

    @Test
    void oneSourceCannotFillTheMemoryForTemplates() {
        try (var gateway = one("flow: ipfix, source_address: none, templates: {size: 1MiB}")
                .start()) {
            var large = set(2, "0100 0800" + "00080004".repeat(2048));
            for (int domain = 0; domain < 70; domain++) {
                device.send(gateway, ipfix(0, domain, large));
                a.await(domain);
            }
            gateway.awaitReauthorised();
            assertThat(metric(gateway, "usher_flow_templates", "")).isEqualTo(7);

            peer("127.0.0.3", 0).send(gateway, ipfix(0, 1, large));

            awaitMetric(gateway, "usher_flow_templates", 8);
        }
    }

    @Test
    void provisionalSessionsOfASourceGiveWayToItsNewOne() {
        try (var gateway = one("flow: ipfix, source_address: none, limits: {sessions_per_source: 2}")
                .start()) {
            peer("127.0.0.3", 0).send(gateway, ipfix(0, 0));
            a.await(0);
            IntStream.range(0, 5).forEach(domain -> device.send(gateway, ipfix(0, domain)));

            assertThat(gateway.logEntry(2).detail()).contains("gave way");
            assertThat(a.await(5).bytes()).isEqualTo(ipfix(0, 4));
            assertThat(metric(gateway, "usher_udp_sessions", "")).isEqualTo(3);
            assertThat(gateway.logEntries())
                    .allMatch(entry -> entry.source().toString().equals("127.0.0.2"));
        }
    }

    @Test
    void silentProvisionalSessionsEndOnlyWhileALimitIsNearlyReached() {
        try (var gateway =
                one("flow: ipfix, source_address: none, limits: {sessions: 10}").start()) {
            IntStream.range(0, 10).forEach(domain -> device.send(gateway, ipfix(0, domain)));
            a.await(9);

            gateway.logEntry(1);

            gateway.awaitReauthorised();
            assertThat(metric(gateway, "usher_udp_sessions", "")).isEqualTo(8);
        }
    }

    @Test
    void oneIcmpErrorDoesNotEjectTheLastDirector() {
        try (var gateway = one("spool: off, session: source").start()) {
            a.close();
            device.send(gateway, "refused");
            await("it is refused", () -> gateway.messages(Count.POSSIBLY_LOST) == 1);
            gateway.awaitReauthorised();
            assertThat(gateway.ejected()).isEmpty();

            var restarted = peer("127.0.0.1", a.port());
            device.send(gateway, "next");

            assertThat(restarted.await(0).text()).isEqualTo("next");
        }
    }

    @Test
    void aDatagramFromTheListenerItselfIsRefused() throws IOException {
        try (var gateway =
                one("session: request_reply, timeouts: {reply: 100ms}").start()) {
            var listener = new InetSocketAddress(a.address().getAddress(), gateway.port());
            var forger = Socket.newSocketDgram();
            try {
                forger.setReusePort(true);
                forger.bind(listener);
                // So that it gets none of the listener's datagrams.
                forger.connect(b.address());
                forger.sendTo(ByteBuffer.allocateDirect(1), 0, 1, listener.getAddress(), listener.getPort());
            } finally {
                forger.close();
            }
            device.send(gateway, "honest");

            a.await(0);
            assertThat(a.received()).map(Datagram::text).containsExactly("honest");
            awaitRefused(gateway, "bad_request", 1);
        }
    }
}
