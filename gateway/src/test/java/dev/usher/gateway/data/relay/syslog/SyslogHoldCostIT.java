package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ScaledTicker;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the empty connection must not cost collectors that work, drains, reloads, and messages beside a harmful one.
@Order(1)
@Tag("devices")
class SyslogHoldCostIT extends HoldCheckScenario {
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
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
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
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    @Tag("soak")
    void aCollectorThatRejectsTwoEmptyConnectionsStaysInRotation() throws IOException {
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 1);
            var rejected = new AtomicInteger();
            first.serve(socket -> {
                if (isHeldByGateway(socket) && rejected.incrementAndGet() == 2) {
                    first.serve(first::collect);
                }
            });
            await("two are rejected", () -> rejected.get() >= 2);

            send(gateway, "a\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @Test
    @Tag("soak")
    void aRejectedConnectionDoesNotRepeatTheOneBeforeIt() throws IOException {
        var rejects = new AtomicBoolean(true);
        first.serve(socket -> ChangingDirector.read(socket, line -> {
            if (line.equals("b") && rejects.getAndSet(false)) {
                ConnectionFaults.reset(socket);
            } else {
                first.lines.add(line);
            }
        }));
        try (var gateway = alone(", messages: {confirm_interval: 100ms}");
                var device = connect(gateway.port())) {
            write(device, "a\n");
            await(
                    "its close is pending",
                    () -> first.lines.size() == 1 && endpoint(gateway).inFlight() == 0);

            write(device, "b\n");

            await("both are confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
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
        try (var gateway = alone(", messages: {director_idle_timeout: 3s}")) {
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
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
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

            await("it is given up", () -> gateway.messages(Count.POSSIBLY_LOST) == 1);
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

            await("it is given up", () -> gateway.messages(Count.POSSIBLY_LOST) == 1);
            await("the spool is empty", () -> gateway.ledger().spooled() == 0);
            assertThat(first.lines).containsExactly("later");
            assertThat(crashes).hasValue(4);
        }
    }

    @Test
    void aStopSpoolsOrCountsWhatWaitsForItsVerdict() throws IOException {
        var stopped = new ScaledTicker(0);
        for (var spool : new String[] {", spool: off", SPOOL}) {
            var closed = new CompletableFuture<Void>();
            first.serve(socket -> ChangingDirector.read(socket, _ -> closed.complete(null)));
            try (var gateway = options(spool).ticker(stopped).start()) {
                send(gateway, "a\n");
                closed.join();
                await("a pending close is no load", () -> endpoint(gateway).inFlight() == 0);
                assertThat(gateway.directorState("first").inFlight()).isOne();

                gateway.dataPlane().cutAll().join();

                await("it has left the memory", () -> gateway.ledger().waiting() == 0);
                assertThat(gateway.ledger().spooled()).isEqualTo(spool.equals(SPOOL) ? 1 : 0);
                assertThat(gateway.ledger().possiblyLost()).isEqualTo(spool.equals(SPOOL) ? 0 : 1);
            }
        }
    }

    /// While HAProxy waits for its collector, it closes an empty connection that ends later, and sometimes one that
    /// ends
    /// at once.
    @Test
    void aProxyWhoseCollectorHangsIsNotTakenForOneThatServesOneConnectionAtATime() throws IOException {
        var answered = new AtomicBoolean();
        var over = new CompletableFuture<Void>();
        var time = new ScaledTicker(2);
        first.serve(socket -> {
            socket.setSoTimeout(500);
            try {
                if (socket.getInputStream().read() >= 0 || answered.getAndSet(true)) {
                    over.join();
                }
            } catch (SocketTimeoutException _) {
                socket.setSoTimeout(0);
                socket.getInputStream().readAllBytes();
            }
        });
        try (var gateway = options("").ticker(time).start()) {
            send(gateway, "a\n");

            long begin = time.nanos();
            await("the test is over", () -> time.nanos() - begin > 4e9);
            assertThat(endpoint(gateway).judge().status().manner()).isNotEqualTo(CloseJudge.Manner.ONE_AT_A_TIME);
            gateway.dataPlane().cutAll().join();
        } finally {
            over.complete(null);
        }
    }

    @Test
    void aCollectorThatNeverReadsOwesAnAnswerUntilItIsEjected() throws IOException {
        var over = new CompletableFuture<Void>();
        first.serve(_ -> over.join());
        try (var gateway = options(SPOOL).ticker(new ScaledTicker(3)).start();
                var device = connect(gateway.port())) {
            var state = gateway.directorState("first");
            write(device, "a\n");

            await("it owes an answer", () -> state.answers().values().stream().anyMatch(each -> each.waiting() > 0));
            await("it is ejected", () -> endpoint(gateway).ejection() != null);
            gateway.dataPlane().cutAll().join();
        } finally {
            over.complete(null);
        }
    }
}
