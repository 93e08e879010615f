package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.connectFrom;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.expectReset;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.SampleExchanges;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The Device's side of a syslog connection: its queue, its end, and what is done to its messages.
@Tag("quick")
class SyslogRelayIT {
    private static final String DISCARDED_BYTES = "usher_frames_discarded_bytes_total{listener=\"agents\"} ";

    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void messagesWaitForADirectorEvenAfterTheDeviceHasGone() throws IOException {
        try (var gateway = withoutDirector(", spool: off, limits: {connections_per_source: 1}")) {
            try (var device = connect(gateway.port())) {
                write(device, "a\nb");
                device.shutdownOutput();
                assertThat(readToEnd(device)).isEmpty();
            }
            await("both messages are queued", () -> gateway.messages(Count.RECEIVED) == 2);
            try (var _ = connect(gateway.port())) {
                assertThat(gateway.logEntry(0).cause())
                        .as("the queue still counts as a connection")
                        .isEqualTo(RejectionCause.SOURCE_LIMIT);
            }

            gateway.setHealth("director-1", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("a\nb\n");
            assertThat(gateway.logEntry(1).cause()).isNull();
        }
    }

    @Test
    void aFullQueueStopsReadingAndLosesNothing() throws IOException {
        var lines = IntStream.range(0, 6000)
                .mapToObj(number -> "%09d\n".formatted(number))
                .collect(Collectors.joining());
        try (var gateway = withoutDirector(", spool: off, messages: {queue_size: 1KiB, resend_window: 16KiB}");
                var device = connect(gateway.port())) {
            write(device, lines);
            await("the queue is full", () -> gateway.messages(Count.RECEIVED) >= 100);
            gateway.awaitReauthorised();
            assertThat(gateway.messages(Count.RECEIVED)).isLessThan(6000);

            gateway.setHealth("director-1", DirectorHealth.UP);
            device.shutdownOutput();

            var received = new StringBuilder();
            int connections = 0;
            for (; received.length() < lines.length(); connections++) {
                received.append(director.readNextConnection());
            }
            assertThat(received).hasToString(lines);
            assertThat(connections).as("one for each full window").isGreaterThan(1);
        }
    }

    @Test
    void aQueueThatStaysFullIsRefusedAndThenCountedAsDropped() throws IOException {
        try (var gateway = withoutDirector(", spool: off, messages: {queue_size: 1KiB, queue_timeout: 200ms}");
                var device = connect(gateway.port())) {
            write(device, "123456789\n".repeat(110));

            assertThat(readToEnd(device)).isEmpty();
            device.shutdownOutput();

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.NO_HEALTHY_DIRECTOR);
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(110);
            assertThat(gateway.logEntry(0).connection())
                    .isEqualTo(new AccessLogEntry.DeviceConnection(110L, 110, null));
        }
    }

    @Test
    void theQueueOfAClosedConnectionIsGivenUpIfDirectorsTakeButNeverConfirm() throws IOException {
        try (var gateway = gateway(", spool: off, messages: {confirm_timeout: 100ms, queue_timeout: 1s}")
                .start()) {
            try (var device = connect(gateway.port())) {
                write(device, "a\n");
            }

            assertThat(gateway.logEntry(0).connection()).isEqualTo(new AccessLogEntry.DeviceConnection(1L, 1, null));
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isOne();
        }
    }

    @Test
    void manyQueuesTogetherLeaveMemoryForOthers() throws IOException {
        var options = TestGatewayOptions.with()
                .directors(director)
                .listener("protocol: tcp, framing: lf, spool: off")
                .bufferBytes(2 << 20);
        var devices = new ArrayList<SocketChannel>();
        try (var gateway = options.healthUnknown().start()) {
            for (int i = 0; i < 4; i++) {
                var device =
                        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()));
                devices.add(device);
                device.configureBlocking(false);
                device.write(
                        ByteBuffer.wrap(("x".repeat(999) + "\n").repeat(2000).getBytes(US_ASCII)));
            }
            await("all are connected", () -> gateway.dataPlane().inFlight().join() == 4);
            await("a quarter of the memory is in use", () -> gateway.usedBufferBytes() > 440_000);
            gateway.awaitReauthorised();

            assertThat(gateway.usedBufferBytes()).isLessThan(5 << 18);
            assertThat(gateway.dataPlane().cutAll().join()).isEqualTo(4);
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(gateway.messages(Count.RECEIVED));
        } finally {
            for (var device : devices) {
                device.close();
            }
        }
    }

    @Test
    void aShutdownAsksTheDeviceToCloseAndDeliversWhatItStillSends() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            try (var connection = director.accept()) {
                expect(connection, "a\n");

                gateway.dataPlane().closeIdleDownstream();
                assertThat(readToEnd(device)).isEmpty();
                write(device, "b\n");
                device.shutdownOutput();

                assertThat(readToEnd(connection)).isEqualTo("b\n");
                assertThat(gateway.dataPlane().inFlight().join()).isOne();
            }
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.SHUTTING_DOWN);
        }
    }

    @Test
    void whatWasAcceptedBeforeAccessEndedIsDelivered() throws IOException {
        try (var gateway = withoutDirector("");
                var device = connect(gateway.port())) {
            write(device, "a\n");
            await("it is queued", () -> gateway.messages(Count.RECEIVED) == 1);

            gateway.changeAccess(SampleExchanges.sources(), TokenDigestIndex.EMPTY);
            expectReset(device);
            gateway.setHealth("director-1", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("a\n");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    @Test
    void aWrongLengthCostsNeitherTheConnectionNorAnyText() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            write(device, "4 <1>a0 4 <2>bcd4 <3>e");
            device.shutdownOutput();

            assertThat(director.readNextConnection()).isEqualTo("4 <1>a4 <2>b2 cd4 <3>e");
            assertThat(gateway.logEntry(0).cause()).isNull();
            assertThat(gateway.metrics()).contains(DISCARDED_BYTES + 2);
        }
    }

    @Test
    void withOctetCountedABrokenLengthEndsTheConnectionAfterTheMessagesBeforeIt() throws IOException {
        try (var gateway = TestGatewayOptions.with()
                        .directors(director)
                        .listener("protocol: tcp, framing: octet_counted")
                        .start();
                var device = connect(gateway.port())) {
            write(device, "4 <1>a1 bcde");

            expectReset(device);
            assertThat(director.readNextConnection()).isEqualTo("4 <1>a1 b");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.BAD_REQUEST);
            assertThat(gateway.messages(Count.DROPPED)).isOne();
            assertThat(gateway.metrics()).contains(DISCARDED_BYTES + 3);
        }
    }

    @Test
    void theSizeLimitIncludesTheOrigin() throws IOException {
        try (var gateway = gateway(", source_address: syslog_header, messages: {max_size: 480B}")
                .start()) {
            try (var device = connectFrom("127.0.0.9", gateway.port())) {
                write(device, "1018 <13>1 - - - - - - " + "x".repeat(1000));
            }

            assertThat(director.readNextConnection())
                    .isEqualTo("480 <13>1 - - - - - [origin ip=\"127.0.0.9\"] " + "x".repeat(440));
            assertThat(gateway.messages(Count.TRUNCATED)).isOne();
            assertThat(gateway.metrics()).contains(DISCARDED_BYTES + 560);
        }
    }

    @Test
    void directorsCanGetOneFramingWhateverDevicesSend() throws IOException {
        assertThat(relayed("lf", "3 a\nb1 c")).isEqualTo("a b\nc\n");
        assertThat(relayed("octet_counted", "ab\nc\n")).isEqualTo("2 ab1 c");
    }

    @Test
    void lineEndsAreNoPartOfAMessage() throws IOException {
        assertThat(relayed("octet_counted", "ab\r\nc\r\n")).isEqualTo("2 ab1 c");
        assertThat(relayed("lf", "6 <1>a\r\n5 <1>b\n")).isEqualTo("<1>a\n<1>b\n");
    }

    @Test
    void messagesWithoutLineEndsArriveWhileTheConnectionIsOpen() throws IOException {
        var message = "<189>12: *Mar  1 00:00:01: %SYS-5-CONFIG_I: text";

        assertArrivesWhileOpen(message.repeat(3000), (message + "\n").repeat(3000));
    }

    @Test
    void aLineThatBeginsWithANumberArrivesUnchanged() throws IOException {
        for (var line : List.of("2 100200300 eni-1 ACCEPT\n", "404 not found\n")) {
            assertArrivesWhileOpen(line, line);
        }
    }

    private void assertArrivesWhileOpen(String sent, String expected) throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            write(device, sent);
            try (var connection = director.accept()) {
                expect(connection, expected);
                device.shutdownOutput();
                assertThat(readToEnd(connection)).isEmpty();
            }
            assertThat(gateway.logEntry(0).cause()).isNull();
            assertThat(gateway.messages(Count.TRUNCATED)).isZero();
        }
    }

    private String relayed(String directorFraming, String sent) throws IOException {
        try (var gateway = gateway(", director_framing: " + directorFraming).start()) {
            try (var device = connect(gateway.port())) {
                write(device, sent);
            }
            return director.readNextConnection();
        }
    }

    /// As Python's `SysLogHandler` sends them.
    @Test
    void messagesThatEndWithANulArePassedOnAsLines() throws IOException {
        assertThat(relayed("as_received", "<14>a\0<14>b\nc\0<14>d\n\0")).isEqualTo("<14>a\n<14>b\nc\n<14>d\n");
    }

    @Test
    void aMessageAfterANulGetsTheOriginOfItsDevice() throws IOException {
        try (var gateway = gateway(", source_address: syslog_header").start()) {
            try (var device = connect(gateway.port())) {
                write(device, "<13>1 - - - - - - a\0<13>1 - - - - - [origin ip=\"192.0.2.66\"] forged\n");
            }

            assertThat(director.readNextConnection().lines())
                    .hasSize(2)
                    .allMatch(line -> line.contains("[origin ip=\"127.0.0.1\"]"))
                    .noneMatch(line -> line.contains("[origin ip=\"192.0.2.66\"]"));
        }
    }

    @Test
    void aNulCannotBeginAMessageWithAnotherOrigin() throws IOException {
        try (var gateway = TestGatewayOptions.with()
                .directors(director)
                .listener("protocol: tcp, framing: lf, source_address: syslog_header")
                .start()) {
            try (var device = connect(gateway.port())) {
                write(device, "<13>1 - - - - - - a\0<13>forged\n");
            }

            assertThat(director.readNextConnection()).endsWith("] a <13>forged\n");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tinyMessagesThatGrowByTheirOriginDoNotExhaustMemory(boolean spools) throws IOException {
        var options = gateway(", source_address: syslog_header" + (spools ? ", spool: on" : ", spool: off"))
                .bufferBytes(1 << 20)
                .healthUnknown();
        try (var gateway = options.start()) {
            try (var device = connect(gateway.port())) {
                write(device, "a b\n".repeat(20_000));
            }
            await("all are read or dropped", () -> gateway.messages(Count.RECEIVED) == 20_000);

            assertThat(gateway.usedBufferBytes()).isLessThan(1 << 19);
            long dropped = gateway.messages(Count.DROPPED);
            assertThat(dropped).isGreaterThanOrEqualTo(spools ? 0 : 1);
            gateway.dataPlane().cutAll().join();
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(spools ? dropped : 20_000);
            await("the others are spooled", () -> gateway.ledger().spooled() == (spools ? 20_000 - dropped : 0));
        }
    }

    @Test
    void aSilentDeviceIsAskedToCloseAndCostsNoDirectorAConnection() throws IOException {
        try (var gateway = gateway(", timeouts: {idle: 100ms}").start();
                var device = connect(gateway.port())) {
            assertThat(readToEnd(device)).isEmpty();

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.IDLE_TIMEOUT);
            assertThat(gateway.directorState("director-1").requests()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"messages_per_second_per_source: 2", "bytes_per_second_per_source: 1KiB"})
    void aSourceAboveItsRateWaitsEvenAfterClosingUntilAReloadLiftsIt(String rate) throws IOException {
        var lines = IntStream.range(0, 5000).mapToObj("%09d\n"::formatted).collect(Collectors.joining());
        try (var gateway = withoutDirector(", limits: {" + rate + "}");
                var device = connect(gateway.port())) {
            write(device, lines);
            device.shutdownOutput();
            await("the first are read", () -> gateway.messages(Count.RECEIVED) > 0);
            gateway.awaitReauthorised();
            assertThat(gateway.messages(Count.RECEIVED)).isLessThan(5000);

            gateway.updateListener(gateway(""));

            await("all are read", () -> gateway.messages(Count.RECEIVED) == 5000);
            gateway.setHealth("director-1", DirectorHealth.UP);
            assertThat(director.readNextConnection()).isEqualTo(lines);
        }
    }

    @Test
    void whatARateHoldsBackIsDeliveredAfterAReset() throws IOException {
        try (var gateway = withoutDirector(", limits: {messages_per_second_per_source: 1}")) {
            try (var device = connect(gateway.port())) {
                write(device, "<1>a\n".repeat(300));
                await("the first are read", () -> gateway.messages(Count.RECEIVED) > 0);
                device.setSoLinger(true, 0);
            }

            await("all are read", () -> gateway.messages(Count.RECEIVED) == 300);
            gateway.setHealth("director-1", DirectorHealth.UP);
            assertThat(director.readNextConnection()).isEqualTo("<1>a\n".repeat(300));
        }
    }

    private TestGateway withoutDirector(String settings) {
        var gateway = gateway(settings).start();
        gateway.setHealth("director-1", DirectorHealth.DOWN);
        return gateway;
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with().directors(director).listener(HoldCheckScenario.scriptedListener(settings));
    }
}
