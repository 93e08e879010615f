package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.data.relay.syslog.ChangingDirector.Service;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A close confirms messages only if its Director holds an empty connection. The gateway's clock runs twice as fast as
/// the Directors' one, and the gateway takes the Directors in turn.
@Order(1)
class SyslogHoldIT {
    private static final String SPOOL = ", spool: {size: 1MiB}";

    @TempDir
    Path dataDir;

    @AutoClose
    private final ChangingDirector first = new ChangingDirector();

    @AutoClose
    private final ChangingDirector second = new ChangingDirector();

    /// What proxies do while their collector is down.
    @SuppressWarnings("ImmutableEnumChecker")
    enum Outage {
        READS_AND_CLOSES_AFTER_RETRIES(ChangingDirector.givingUp(Duration.ofMillis(600), true)),
        CLOSES_AT_THE_END_OF_THE_DATA(ChangingDirector.discarding(Duration.ofMillis(600))),
        CLOSES_AT_ONCE(ChangingDirector.givingUp(Duration.ZERO, true)),
        RESETS_AT_ONCE(ChangingDirector.givingUp(Duration.ZERO, false)),
        RESETS_AFTER_RETRIES(ChangingDirector.givingUp(Duration.ofMillis(600), false)),
        RETRIES_FOR_LONG(ChangingDirector.givingUp(Duration.ofSeconds(5), true));

        final Service service;

        Outage(Service service) {
            this.service = service;
        }
    }

    @Test
    void aSpoolOutlastsAProxyWithoutItsCollector() throws IOException {
        aSpoolOutlastsEachKindOfProxy(Outage.READS_AND_CLOSES_AFTER_RETRIES);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READS_AND_CLOSES_AFTER_RETRIES")
    @Tag("soak")
    void aSpoolOutlastsEachKindOfProxy(Outage outage) throws IOException {
        first.serve(outage.service);
        try (var gateway = alone(SPOOL)) {
            send(gateway, "a\nb\n");
            await("they are spooled", () -> gateway.ledger().spooled() == 2);
            awaitOutOfRotation(gateway);
            assertThat(gateway.ledger().confirmed()).isZero();
        }
        try (var restarted = alone(SPOOL)) {
            awaitOutOfRotation(restarted);
            assertThat(restarted.ledger().spooled()).isEqualTo(2);

            first.serve(first::collect);

            await("they are confirmed", () -> restarted.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
        }
    }

    @Test
    void whatAProxyHasDiscardedGoesToAnotherDirector() throws IOException {
        first.serve(Outage.CLOSES_AT_THE_END_OF_THE_DATA.service);
        try (var gateway = options("").director("second", second.port()).start()) {
            send(gateway, "a\nb\n");

            await("they arrive", () -> second.lines.size() == 2);

            assertThat(second.lines).containsExactly("a", "b");
            assertThat(gateway.ledger().dropped()).isZero();
            awaitOutOfRotation(gateway);
            gateway.dataPlane().cutAll().join();
        }
    }

    /// A proxy passes that death on as a close in order, and so do syslog-ng and Java's sockets.
    @Test
    void aCollectorThatDiesWhileItIsAskedToConfirmHasNotConfirmed() throws IOException {
        try (var gateway = alone("")) {
            send(gateway, "a\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            first.serve(socket -> {
                if (socket.getInputStream().readAllBytes().length > 0) {
                    first.serve(first::collect);
                    first.endConnections();
                }
            });

            send(gateway, "b\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
        }
    }

    /// A collector that stops in order ends its output on all connections and reads on, and a proxy passes a death on
    /// in
    /// the same way.
    @Test
    void aDirectorThatEndsItsOutputOnAllConnectionsHasNotConfirmed() throws IOException {
        try (var gateway = options("").director("second", second.port()).start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            await("it arrives", () -> first.lines.size() == 1);

            first.stopListening();
            first.endOutputs();

            await("it is sent again", () -> second.lines.size() == 1);
            assertThat(gateway.messages(Outcome.POSSIBLY_LOST)).isZero();
            gateway.dataPlane().cutAll().join();
        }
    }

    /// As when the collector's machine has vanished: the proxy's old connections see no end.
    @Test
    @Tag("full")
    void anOlderConnectionDoesNotVouchForAProxyThatGivesUpNewOnes() throws IOException {
        try (var gateway = alone("")) {
            send(gateway, "a\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            first.serve(Outage.READS_AND_CLOSES_AFTER_RETRIES.service);

            send(gateway, "b\n");
            awaitOutOfRotation(gateway);
            first.serve(first::collect);

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
        }
    }

    /// Behind a proxy, a connection that syslog-ng rejects at its limit is closed in order, also long after its end.
    @Test
    @Tag("full")
    void aCollectorThatResumesAndRejectsWhatWaitedHasNotConfirmed() throws IOException {
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 1);
            var resumed = new CompletableFuture<Void>();
            var rejected = new CompletableFuture<Void>();
            first.serve(socket -> {
                resumed.join();
                if (socket.getInputStream().read(new byte[100]) > 0) {
                    socket.close();
                    rejected.complete(null);
                }
                // The collector takes its connections in order.
                rejected.join();
            });
            send(gateway, "b\n");
            await("it is written", () -> gateway.messages(Outcome.RELAYED) == 2);
            gateway.awaitPeriodicRun();

            first.serve(first::collect);
            resumed.complete(null);

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("<13>1", "b");
        }
    }

    /// A busy proxy can pass the collector's rejection on later than the answer to a younger connection.
    @Test
    @Tag("soak")
    void aCloseAmongRejectionsIsNoConfirmation() throws IOException {
        try (var gateway = alone("");
                var device = connect(gateway.port())) {
            sendOneByOne(gateway, 1);
            var asked = new CompletableFuture<Void>();
            var rejected = new CompletableFuture<Void>();
            first.serve(socket -> {
                var start = new String(socket.getInputStream().readNBytes(2), StandardCharsets.UTF_8);
                if (start.equals("a\n")) {
                    asked.join();
                    first.serve(first::collect);
                    socket.close();
                    rejected.complete(null);
                } else if (start.equals("b\n") && socket.getInputStream().read() < 0) {
                    asked.complete(null);
                    rejected.join();
                }
            });

            write(device, "a\n");
            await("it is written", () -> gateway.messages(Outcome.RELAYED) == 2);
            send(gateway, "b\n");

            await("all are confirmed", () -> gateway.ledger().confirmed() == 3);
            assertThat(first.lines).containsExactlyInAnyOrder("<13>1", "a", "b");
        }
    }

    /// As nginx does with `proxy_half_close on`, which looks like a collector that asks its senders to leave.
    @Test
    @Tag("soak")
    void aRejectionThatIsPassedOnAsAHalfCloseIsNoConfirmation() throws IOException {
        try (var gateway = alone("");
                var device = connect(gateway.port())) {
            sendOneByOne(gateway, 1);
            first.serve(socket -> {
                if (socket.getInputStream().read() >= 0) {
                    first.serve(first::collect);
                    socket.shutdownOutput();
                    socket.getInputStream().readAllBytes();
                }
            });

            write(device, "a\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("<13>1", "a");
        }
    }

    /// While the proxy waits for its next retry, the collector returns and answers younger connections.
    @Test
    @Tag("soak")
    void aConnectionThatWaitsInAProxyWhileItsCollectorReturnsIsNotAsked() throws IOException {
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 1);
            first.serve(socket -> {
                if (socket.getInputStream().read() >= 0) {
                    first.serve(first::collect);
                    ChangingDirector.discarding(Duration.ofMillis(500)).serve(socket);
                }
            });
            first.endConnections();
            await("the gateway has seen that", () -> !endpoint(gateway).hold().holds());

            send(gateway, "a\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("<13>1", "a");
        }
    }

    @Test
    @Tag("soak")
    void theEmptyConnectionFollowsANewSourceAddressWithoutAGap() throws IOException {
        try (var gateway = alone(", source_address: proxy_v1")) {
            sendOneByOne(gateway, 1);

            gateway.updateListener(options(""));
            send(gateway, "a\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            first.lines.clear();
            for (int confirmed = 3; confirmed < 12; confirmed++) {
                int expected = confirmed;
                send(gateway, "b\n");
                await("it is confirmed", () -> gateway.ledger().confirmed() == expected);
            }

            assertThat(first.lines).containsOnly("b");
            assertThat(gateway.messages(Outcome.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    @Tag("soak")
    void aDirectorThatRejectedAProxyHeaderReturnsWhenTheListenerIsCorrected() throws IOException {
        first.serve(socket -> ChangingDirector.read(socket, line -> {
            if (line.startsWith("PROXY")) {
                ConnectionFaults.reset(socket);
            }
        }));
        try (var gateway = alone(", source_address: proxy_v1")) {
            send(gateway, "a\n");
            awaitOutOfRotation(gateway);
            gateway.dataPlane().cutAll().join();

            gateway.updateListener(options(""));

            await("it is back", () -> gateway.directorState("first").isUpWithoutEjection());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", resend: off"})
    void aCollectorThatServesOneConnectionAtATimeGetsItsMessages(String settings) throws IOException {
        first.oneAtATime = true;
        try (var gateway = alone(settings)) {
            sendOneByOne(gateway, 3);

            await("all arrive", () -> first.lines.size() == 3);
            assertThat(gateway.messages(Outcome.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    @Tag("full")
    void aDrainWaitsForTheVerdictSoThatTheStopRepeatsNothing() throws IOException {
        try (var gateway = options("").director("second", second.port()).start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            await("it arrives", () -> first.lines.size() == 1);

            gateway.drain("first", Duration.ofHours(1));
            await("the drain is complete", () -> gateway.directorState("first").inFlight() == 0);
            first.close();

            assertThat(gateway.ledger().confirmed()).isOne();
            assertThat(gateway.messages(Outcome.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    @Tag("soak")
    void aSlowCollectorHasConfirmed() throws IOException {
        first.serve(socket -> {
            ConnectionFaults.pause(Duration.ofMillis(600));
            first.collect(socket);
        });
        try (var gateway = alone("")) {
            send(gateway, "a\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            assertThat(first.lines).containsExactly("a");
        }
    }

    @Test
    @Tag("soak")
    void anIdleTimeoutOfTheCollectorRepeatsNothing() throws IOException {
        first.serve(socket -> {
            socket.setSoTimeout(4000);
            first.collect(socket);
        });
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 20);

            assertThat(first.lines).hasSize(20);
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    /// As Vector does after `max_connection_duration_secs`.
    @Test
    @Tag("soak")
    void aCollectorThatSoonAsksItsSendersToLeaveStaysInRotation() throws IOException {
        first.serve(socket -> first.collectAndAskToLeave(socket, Duration.ofMillis(1500)));
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 10);

            assertThat(first.lines).as("only the first may come again").hasSizeBetween(10, 11);
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @Test
    @Tag("soak")
    void aCollectorAtItsConnectionLimitStaysInRotation() throws IOException {
        var refused = new AtomicInteger();
        try (var gateway = alone(", messages: {confirm_interval: 1h}");
                var device = connect(gateway.port())) {
            sendOneByOne(gateway, 1);
            write(device, "a\n");
            await("it arrives", () -> first.lines.contains("a"));

            first.serve(socket -> refused.addAndGet(isHeldByGateway(socket) ? 1 : 0));
            await("three rounds were refused", () -> refused.get() >= 3);
            device.shutdownOutput();

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(gateway.messages(Outcome.POSSIBLY_DUPLICATED)).isZero();
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void messagesAreGivenUpOnlyAfterTheirDirectorHasTakenOthers() throws IOException {
        var breaks = new AtomicInteger();
        first.serve(resettingAtPoison(breaks));
        try (var gateway = alone(", messages: {confirm_interval: 1s}");
                var device = connect(gateway.port())) {
            write(device, "poison\n");
            await("it was tried more often than four times", () -> breaks.get() > 4);
            assertThat(gateway.ledger().dropped()).isZero();

            write(device, "harmless\n");

            await("it is given up", () -> gateway.messages(Outcome.POSSIBLY_LOST) == 1);
            assertThat(first.lines).containsExactly("harmless");
        }
    }

    @Test
    @Tag("soak")
    void aSpooledMessageThatCrashesItsCollectorHoldsUpNoLaterOne() throws IOException {
        var crashes = new AtomicInteger();
        first.serve(Outage.CLOSES_AT_ONCE.service);
        try (var gateway = alone(SPOOL)) {
            send(gateway, "poison\n");
            await("it is spooled", () -> gateway.ledger().spooled() == 1);
            first.serve(socket -> ChangingDirector.read(socket, line -> {
                if (line.equals("poison")) {
                    crashes.incrementAndGet();
                    first.endConnections();
                } else {
                    first.lines.add(line);
                }
            }));
            await("it has crashed the collector three times", () -> crashes.get() == 3);
            assertThat(gateway.ledger().spooled()).isOne();

            send(gateway, "later\n");

            await("it is given up", () -> gateway.messages(Outcome.POSSIBLY_LOST) == 1);
            await("the spool is empty", () -> gateway.ledger().spooled() == 0);
            assertThat(first.lines).containsExactly("later");
            assertThat(crashes).hasValue(4);
        }
    }

    @Test
    void aStopSpoolsOrCountsWhatWaitsForItsVerdict() throws IOException {
        var stopped = new ScaledTicker(0);
        for (var spool : new String[] {"", SPOOL}) {
            var closed = new CompletableFuture<Void>();
            first.serve(socket -> ChangingDirector.read(socket, _ -> closed.complete(null)));
            try (var gateway = options(spool).ticker(stopped).start()) {
                send(gateway, "a\n");
                closed.join();
                await("a pending close is no load", () -> endpoint(gateway).inFlight() == 0);
                assertThat(gateway.directorState("first").inFlight()).isOne();

                gateway.dataPlane().cutAll().join();

                await("it has left the memory", () -> gateway.ledger().waiting() == 0);
                assertThat(gateway.ledger().spooled()).isEqualTo(spool.isEmpty() ? 0 : 1);
                assertThat(gateway.ledger().possiblyLost()).isEqualTo(spool.isEmpty() ? 1 : 0);
            }
        }
    }

    private Service resettingAtPoison(AtomicInteger breaks) {
        return socket -> ChangingDirector.read(socket, line -> {
            if (line.equals("poison")) {
                breaks.incrementAndGet();
                ConnectionFaults.reset(socket);
            } else {
                first.lines.add(line);
            }
        });
    }

    /// False for a health check, which the gateway closes at once.
    private static boolean isHeldByGateway(Socket socket) throws IOException {
        socket.setSoTimeout(20);
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException _) {
            return true;
        } catch (SocketException _) {
            return false;
        }
    }

    private EndpointHealth endpoint(TestGateway gateway) {
        return gateway.directorState("first")
                .endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", first.port()));
    }

    private static void sendOneByOne(TestGateway gateway, int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            int confirmed = i;
            send(gateway, "<13>" + i + "\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == confirmed);
        }
    }

    private static void send(TestGateway gateway, String messages) throws IOException {
        try (var device = connect(gateway.port())) {
            write(device, messages);
        }
    }

    private static void awaitOutOfRotation(TestGateway gateway) {
        await(
                "it is out of rotation",
                () -> gateway.directorState("first").healthStatus().reason().contains("cannot hold a connection"));
    }

    private static void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Duration.ofSeconds(40), condition);
    }

    private TestGateway alone(String settings) {
        return options(settings).start();
    }

    private TestGatewayOptions options(String settings) {
        return TestGatewayOptions.with()
                .director("first", first.port())
                .listener("protocol: tcp, framing: auto" + settings)
                .dataDir(dataDir)
                .ticker(new ScaledTicker(2))
                .eventLoops(2)
                .withHoldChecks();
    }
}
