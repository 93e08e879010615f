package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrongSendersIT {
    private static final String RELP = "1 open 30 relp_version=0\ncommands=syslog\n";
    private static final String TLS = "\026\003\001\001\040\001\000\001\034\003\003random\n";

    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "lf", "octet_counted"})
    void otherProtocolsAreRefusedAndTheirSenderIsNamed(String framing) throws IOException {
        try (var gateway = options(", framing: " + framing).start();
                var relp = connect(gateway.port());
                var tls = connect(gateway.port())) {
            write(relp, RELP);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.RELP_ON_SYSLOG);
            write(tls, TLS);
            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.TLS_ON_PLAIN_SYSLOG);

            assertThat(gateway.messages(Count.RECEIVED)).isZero();
            assertThat(warnings(gateway)).contains("relp_on_syslog 127.0.0.1");
            assertThat(warnings(gateway))
                    .as("one handshake may be a scan")
                    .doesNotContain("tls_on_plain_syslog 127.0.0.1");
            try (var again = connect(gateway.port())) {
                write(again, TLS);
                gateway.logEntry(2);
            }
            assertThat(warnings(gateway)).contains("tls_on_plain_syslog 127.0.0.1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RELP, TLS})
    void anOpeningIsFoundByteByByte(String opening) {
        var lengths = new ArrayList<Integer>();
        var framer = new SyslogFramer(
                SyslogSettings.Framing.AUTO, 1024, ByteBufAllocator.DEFAULT, (_, _, length, _) -> lengths.add(length));

        boolean valid = opening.chars().allMatch(each -> framer.read(Unpooled.wrappedBuffer(new byte[] {(byte) each})));
        framer.end(false);

        assertThat(valid).isFalse();
        assertThat(lengths).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 open 5 files\n",
                "1 open 86 relp_version=0 was seen\n",
                "\026\003\001 text\n",
                "<13>a\n" + RELP
            })
    void messagesThatResembleThemAreDelivered(String lines) throws IOException {
        assertRelayed(", framing: auto", lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {RELP, TLS})
    void aListenerWithoutFramingRelaysThem(String opening) throws IOException {
        assertRelayed("", opening);
    }

    @Tag("full")
    @Test
    void bytesWithoutASeparatorAreNamedUntilItComes() throws IOException {

        try (var gateway = options(", framing: lf").ticker(new ScaledTicker(2)).start();
                var device = connect(gateway.port())) {
            write(device, "{}{}");
            Eventually.holds(
                    "the sender is named",
                    Duration.ofMinutes(1),
                    () -> warnings(gateway).contains("no_separator 127.0.0.1"));

            write(device, "\n");
            await("the message is complete", () -> gateway.messages(Count.RECEIVED) == 1);

            assertThat(warnings(gateway)).doesNotContain("no_separator 127.0.0.1");
            device.shutdownOutput();
            assertThat(director.readNextConnection()).isEqualTo("{}{}\n");
        }
    }

    private void assertRelayed(String settings, String bytes) throws IOException {
        try (var gateway = options(settings).start();
                var device = connect(gateway.port())) {
            write(device, bytes);
            device.shutdownOutput();
            assertThat(director.readNextConnection()).isEqualTo(bytes);
        }
    }

    private TestGatewayOptions options(String settings) {
        return TestGatewayOptions.with().directors(director).listener("protocol: tcp" + settings);
    }

    private static List<String> warnings(TestGateway gateway) {
        gateway.dataPlane().overview().measureNow();
        return gateway.dataPlane().overview().findings().stream()
                .filter(Finding::needsAttention)
                .map(each -> each.subject().code() + " " + each.subject().sender())
                .toList();
    }
}
