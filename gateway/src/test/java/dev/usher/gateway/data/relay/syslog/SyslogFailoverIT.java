package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What happens to messages when their Director fails or leaves. The gateway takes the Directors in turn.
class SyslogFailoverIT {
    private final SocketDirector first = new SocketDirector("director-1");
    private final SocketDirector second = new SocketDirector("director-2");
    private final ScaledTicker time = new ScaledTicker(1);

    @AfterEach
    void closeDirectors() {
        first.close();
        second.close();
    }

    @Test
    void whatLayUnreadInAKilledDirectorIsSentAgainInOrder() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            unreadAt(first, device, "a\nb\n");
            write(device, "half of ");

            first.kill();

            assertThat(second.readNextConnection()).isEqualTo("a\nb\n");
            assertThat(finish(device, "c\n", second)).isEqualTo("half of c\n");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isEqualTo(2);
            assertThat(gateway.messages(Count.RELAYED)).isEqualTo(3);
            assertThat(gateway.logEntry(0).connection()).isEqualTo(new AccessLogEntry.DeviceConnection(3L, 0, null));
            assertThat(gateway.metrics())
                    .contains(
                            "usher_frames_total{direction=\"in\",listener=\"agents\",outcome=\"possibly_duplicated\"} 2");
        }
    }

    @Test
    void aDirectorThatHangsLosesItsMessagesToAnotherWhenItsChecksFail() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            unreadAt(first, device, "3 a\nb");

            assertThat(gateway.markDown("director-1", RejectionCause.DIRECTOR_TIMEOUT))
                    .isOne();

            assertThat(second.readNextConnection()).isEqualTo("3 a\nb");
            assertThat(finish(device, "1 c", second)).isEqualTo("1 c");
        }
    }

    @Test
    void aDirectorThatPassesItsChecksButDoesNotReadIsLeftToo() throws IOException {
        try (var gateway = gateway(", messages: {confirm_interval: 100ms, confirm_timeout: 500ms}")
                        .start();
                var device = connect(gateway.port())) {
            write(device, "a\n");

            assertThat(second.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void confirmedMessagesAreNotSentAgain() throws IOException {
        try (var gateway = gateway(", messages: {confirm_interval: 100ms}").start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            assertThat(first.readNextConnection()).isEqualTo("a\n");
            await("the message is forgotten", () -> gateway.usedBufferBytes() == 0);

            first.kill();

            assertThat(finish(device, "b\n", second)).isEqualTo("b\n");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    void withoutResendingTheUnreadMessagesAreCountedAsPossiblyLost() throws IOException {
        try (var gateway = gateway(", resend: off").start();
                var device = connect(gateway.port())) {
            unreadAt(first, device, "a\nb\n");

            first.kill();
            await("the loss is counted", () -> gateway.messages(Count.POSSIBLY_LOST) == 2);

            assertThat(finish(device, "c\n", second)).isEqualTo("c\n");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    void aDrainMovesBetweenTwoMessagesOnceTheDirectorHasReadAll() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            var drained = unreadAt(first, device, "a\n");
            write(device, "half of ");

            gateway.drain("director-1", Duration.ofHours(1));
            write(device, "b\n");
            assertThat(readToEnd(drained)).isEqualTo("a\n");
            assertThat(gateway.directorState("director-1").inFlight()).isOne();
            drained.close();

            assertThat(finish(device, "", second)).isEqualTo("half of b\n");
            await(
                    "the drain is complete",
                    () -> gateway.directorState("director-1").inFlight() == 0);
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    void whatIsUnconfirmedAtTheDeadlineOfADrainIsSentAgain() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            unreadAt(first, device, "a\n");

            gateway.drain("director-1", Duration.ZERO);

            assertThat(second.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void aDirectorThatClosesWithUnreadMessagesHasNotConfirmedThem() throws IOException {
        try (var gateway = gateway(", spool: off").start();
                var device = connect(gateway.port())) {
            var drained = unreadAt(first, device, "a\n");
            gateway.drain("director-1", Duration.ofHours(1));

            ConnectionFaults.reset(drained);

            assertThat(second.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void aSlowDirectorThatStaysUpHasConfirmed() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            var slow = unreadAt(first, device, "a\n");
            device.shutdownOutput();
            ConnectionFaults.pause(Duration.ofMillis(500));

            assertThat(readAndClose(slow).join()).isEqualTo("a\n");

            assertThat(gateway.logEntry(0).cause()).isNull();
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    /// The event of the Device makes the gateway close the Director's socket. A socket that is opened at once would get
    /// the same descriptor, and then the event of the old one.
    @Test
    void aResetThatComesTogetherWithAMessageEjectsNoOtherDirector() throws Exception {
        try (var gateway = gateway("").eventLoops(1).start();
                var device = connect(gateway.port())) {
            var breaking = unreadAt(first, device, "a\n");
            var blocked = new CompletableFuture<Void>();
            var bothHaveHappened = new CompletableFuture<Void>();
            gateway.runOnEventLoop(() -> {
                blocked.complete(null);
                bothHaveHappened.join();
            });
            blocked.join();
            write(device, "b\n");
            ConnectionFaults.reset(breaking);
            bothHaveHappened.complete(null);

            device.shutdownOutput();
            assertThat(readConnections(second, 4)).isEqualTo("a\nb\n");
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @Test
    void aDirectorThatFloodsTheGatewayIsLeft() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            var flooding = unreadAt(first, device, "a\n");

            assertThatThrownBy(() -> write(flooding, "x".repeat(64 << 20))).isInstanceOf(SocketException.class);

            assertThat(second.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void aDirectorThatEndsWhileMessagesAreStillOnTheirWayHasNotConfirmedThem() throws IOException {
        var message = "x".repeat(999) + "\n";
        try (var gateway =
                        gateway(", spool: off, messages: {confirm_timeout: 2s}").start();
                var device = connect(gateway.port())) {
            var full = unreadAt(first, device, message);
            write(device, message.repeat(199));
            await("all are written", () -> gateway.messages(Count.RELAYED) == 200);
            gateway.drain("director-1", Duration.ofHours(1));
            assertThat(available(full)).isLessThan(200_000);

            full.shutdownOutput();

            assertThat(readConnections(second, 200_000)).isEqualTo(message.repeat(200));
        }
    }

    @Test
    void messagesOutlastDirectorsThatHangAndDieInTurn() throws IOException {
        try (var gateway = alone();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            breakWith("a\n");
            breakWith("a\n");
            breakWith("a\n");
            await("three have failed", () -> gateway.directorState("director-1").failures() == 3);
            gateway.awaitReauthorised();
            time.skip(Duration.ofSeconds(30));
            breakWith("a\n");

            first.kill();
            gateway.setHealth("director-2", DirectorHealth.UP);
            await(
                    "that has failed too",
                    () -> gateway.directorState("director-1").failures() >= 4);
            gateway.markDown("director-1", RejectionCause.DIRECTOR_RESET);
            time.skip(Duration.ofSeconds(30));

            assertThat(second.readNextConnection()).isEqualTo("a\n");
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
        }
    }

    @Test
    void messagesThatBreakRunningDirectorsAreGivenUp() throws IOException {
        try (var gateway = alone();
                var device = connect(gateway.port())) {
            write(device, "poison\n");
            breakWith("poison\n");
            breakWith("poison\n");
            breakWith("poison\n");
            write(device, "harmless\n");
            assertThat(first.readNextConnection()).isEqualTo("harmless\n");
            breakWith("poison\n");

            assertThat(finish(device, "next\n", first)).isEqualTo("next\n");
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isOne();
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    /// Starts a gateway whose second Director is down. It has no spool, so that each attempt comes from memory.
    private TestGateway alone() {
        var gateway = gateway(", spool: off").ticker(time).start();
        gateway.setHealth("director-2", DirectorHealth.DOWN);
        return gateway;
    }

    private void breakWith(String text) throws IOException {
        var connection = first.accept();
        expect(connection, text);
        ConnectionFaults.reset(connection);
    }

    /// Two connections fill a backlog of one, and the kernel then ignores further attempts.
    @Test
    void messagesGoToAnotherDirectorAfterAConnectTimeout() throws IOException {
        try (var full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = connect(full.getLocalPort());
                var _ = connect(full.getLocalPort());
                var gateway = TestGatewayOptions.with()
                        .director("director-1", full.getLocalPort())
                        .directors(second)
                        .listener("protocol: tcp, framing: auto, timeouts: {connect: 300ms}")
                        .start();
                var device = connect(gateway.port())) {
            assertThat(finish(device, "a\n", second)).isEqualTo("a\n");

            assertThat(gateway.logEntry(0).retries()).isPositive();
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    void aDirectorThatReturnsGetsItsShareOfTheConnections() throws IOException {
        try (var gateway = gateway("").start();
                var one = connect(gateway.port());
                var other = connect(gateway.port())) {
            gateway.setHealth("director-2", DirectorHealth.DOWN);
            var connections = List.of(unreadAt(first, one, "1\n"), unreadAt(first, other, "2\n"));
            var readers =
                    connections.stream().map(SyslogFailoverIT::readAndClose).toList();

            gateway.setHealth("director-2", DirectorHealth.UP);
            gateway.rebalanceWhenUneven();

            var moved = CompletableFuture.anyOf(readers.get(0), readers.get(1))
                            .join()
                            .equals("1\n")
                    ? one
                    : other;
            assertThat(finish(moved, "next\n", second)).isEqualTo("next\n");
            assertThat(readers).filteredOn(CompletableFuture::isDone).hasSize(1);
        }
    }

    private static CompletableFuture<String> readAndClose(Socket connection) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (connection) {
                        return readToEnd(connection);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    @Test
    void spreadDealsOutMessageByMessageAndFollowsTheDirectors() throws IOException {
        try (var gateway = gateway(", spread: true").start();
                var device = connect(gateway.port())) {
            write(device, "a\nb\nc\nd\n");
            var staying = second.accept();
            expect(staying, "a\nc\n");

            gateway.drain("director-1", Duration.ofHours(1));
            assertThat(first.readNextConnection()).isEqualTo("b\nd\n");
            write(device, "e\nf\n");
            expect(staying, "e\nf\n");

            gateway.changeDirector("director-1", one -> one.withEligibility(Director.Eligibility.ELIGIBLE));
            gateway.awaitReauthorised();
            var returned = finish(device, "g\nh\n", first);
            assertThat(List.of(returned, readAndClose(staying).join())).containsExactlyInAnyOrder("g\n", "h\n");
        }
    }

    private static String readConnections(SocketDirector director, int bytes) throws IOException {
        var received = new StringBuilder();
        while (received.length() < bytes) {
            received.append(director.readNextConnection());
        }
        return received.toString();
    }

    /// Sends `text` and ends; returns what the next connection of `director` brings.
    private static String finish(Socket device, String text, SocketDirector director) throws IOException {
        write(device, text);
        device.shutdownOutput();
        return director.readNextConnection();
    }

    /// Sends `text`, and returns the connection of `director` once that has arrived there; it is left unread.
    private static Socket unreadAt(SocketDirector director, Socket device, String text) throws IOException {
        write(device, text);
        var connection = director.accept();
        await("the messages have arrived", () -> available(connection) >= text.length());
        return connection;
    }

    private static int available(Socket socket) {
        try {
            return socket.getInputStream().available();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with()
                .directors(first, second)
                .listener(HoldCheckScenario.scriptedListener(settings));
    }
}
