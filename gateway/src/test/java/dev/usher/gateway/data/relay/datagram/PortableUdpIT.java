package dev.usher.gateway.data.relay.datagram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// UDP listeners on event loops without epoll.
class PortableUdpIT extends UdpFixture {
    @Override
    TestGatewayOptions one(String yaml) {
        return super.one(yaml).withoutEpoll();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "[::1], ::1"})
    void theDirectorLearnsBothAddressesAndCanReply(String listening, String host) {
        try (var gateway = one("address: '" + listening + ":0', session: request_reply, source_address: proxy_v2")
                .eventLoops(2)
                .start()) {
            var asker = peer(host, 0);
            var asked = new InetSocketAddress(host, gateway.port());
            asker.send(asked, "inform");
            a.send(a.await(0).sender(), "r".repeat(65_507));

            var header = new String(ProxyHeaderWriter.forDatagram(asker.address(), asked), StandardCharsets.ISO_8859_1);
            assertThat(a.await(0).text()).isEqualTo(header + "inform");
            assertThat(asker.await(0)).isEqualTo(new UdpPeer.Datagram("r".repeat(65_507), asked));
        }
    }

    @Test
    void aBurstKeepsItsOrderAndAnEmptyDatagramIsCountedAsDropped() {
        var sent = IntStream.range(0, 50).mapToObj(i -> i == 20 ? "" : "m" + i).toList();
        try (var gateway = one("address: '0.0.0.0:0', session: source").start()) {
            whileNotReading(gateway, () -> sent.forEach(text -> device.send(gateway, text)));

            a.await(48);
            assertThat(a.texts())
                    .isEqualTo(sent.stream().filter(text -> !text.isEmpty()).toList());
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(1);
        }
    }

    @Test
    void aPortAloneTakesBothIpVersions() {
        try (var gateway = one("address: ':0', source_address: syslog_header").start()) {
            device.send(gateway, "<13>1 - host app - - - four");
            peer("::1", 0)
                    .send(
                            new InetSocketAddress(InetAddress.ofLiteral("::1"), gateway.port()),
                            "<13>1 - host app - - - six");

            assertThat(a.await(0).text()).contains("\"127.0.0.2\"", "four");
            assertThat(a.await(1).text()).contains("\"::1\"", "six");
        }
    }

    @Test
    void aClosedPortIsEjected() {
        try (var gateway = both("session: source, spool: off").start()) {
            device.send(gateway, "before");
            a.await(0);
            int port = a.port();
            a.close();
            FreePorts.awaitUdpClosed(port);
            device.send(gateway, "refused");
            ConnectionFaults.await("a is ejected", () -> !gateway.ejected().isEmpty());
            device.send(gateway, "after");

            assertThat(b.await(0).text()).isEqualTo("after");
        }
    }

    @Test
    void aNewListenerKeepsTheSocketOfItsPredecessor() throws IOException {
        try (var gateway = one("session: source").start()) {
            var old = gateway.listener();
            var next = gateway.dataPlane().bind(old.settings(), null, old);
            next.start();
            old.releaseAddress();
            device.send(gateway, "message");

            assertThat(a.await(0).text()).isEqualTo("message");
            next.releaseAddress();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "session: request_reply, address: 0.0.0.0:0",
        "source_address: proxy_v2, address: 0.0.0.0:0",
        "source_address: transparent, source_address: transparent"
    })
    void whatNeedsLinuxIsRefusedAtAStartAndAtAReload(String setting, String named) {
        try (var gateway = one("address: '0.0.0.0:0'").start()) {
            var old = gateway.listener();
            var settings = one("address: '0.0.0.0:0', " + setting)
                    .listenerSettings(old.settings().name());

            assertThatThrownBy(() -> gateway.dataPlane().bind(settings, null, null))
                    .hasMessageContainingAll(named, "needs Linux");
            assertThatThrownBy(() -> gateway.dataPlane().bind(settings, null, old))
                    .hasMessageContainingAll(named, "needs Linux");
        }
    }
}
