package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ScaledTicker;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directors that are drained, die and return, and the gateway's own shutdown.
class UdpMovesIT extends UdpFixture {
    @ParameterizedTest
    @ValueSource(strings = {"none", "source"})
    void aDrainLosesNothingAndEndsByItself(String session) {
        try (var gateway = both("session: " + session).start()) {
            var sent = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
            sent.subList(0, 50).forEach(text -> device.send(gateway, text));
            a.await(0);

            drain(gateway, "a");
            sent.subList(50, 100).forEach(text -> device.send(gateway, text));

            await("all arrive", () -> a.texts().size() + b.texts().size() == 100);
            await("a is free", () -> gateway.directorState("a").inFlight() == 0);
            assertThat(b.texts()).containsAll(sent.subList(50, 100));
            assertThat(Stream.concat(a.texts().stream(), b.texts().stream())).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    /// The clock stands still at the end, so no check of all sessions falls due.
    @Test
    void aQuietSessionLeavesADirectorThatGoesOutWithoutWaitingForItsTurn() {
        var time = new ScaledTicker(0);
        try (var gateway = one("timeouts: {idle: 4s}").ticker(time).start()) {
            peer("127.0.0.3", 0).send(gateway, "ends");
            a.await(0);
            time.skip(Duration.ofSeconds(2));
            device.send(gateway, "stays");
            a.await(1);
            time.skip(Duration.ofSeconds(2));
            await("the first session ends", () -> gateway.directorState("a").inFlight() == 1);

            gateway.setHealth("a", DirectorHealth.DOWN);

            await("a is free", () -> gateway.directorState("a").inFlight() == 0);
        }
    }

    @Test
    void aReplyThatIsUnderWayHoldsTheDrainAndArrives() {
        try (var gateway = both("session: request_reply, timeouts: {reply: 1h}").start()) {
            device.send(gateway, "first");
            var first = a.await(0);

            drain(gateway, "a");
            device.send(gateway, "second");
            b.send(b.await(0).sender(), "reply of b");
            device.await(0);
            assertThat(gateway.directorState("a").inFlight()).isEqualTo(1);
            a.send(first.sender(), "reply of a");

            assertThat(device.await(1).text()).isEqualTo("reply of a");
            await("a is free", () -> gateway.directorState("a").inFlight() == 0);
        }
    }

    @Test
    void aClosedPortCostsOneDatagramAndIsEjected() {
        try (var gateway = both("spool: off, session: source").start()) {
            device.send(gateway, "before");
            a.await(0);

            a.close();
            device.send(gateway, "refused");
            await("a is ejected", () -> !gateway.ejected().isEmpty());
            device.send(gateway, "after");

            assertThat(b.await(0).text()).isEqualTo("after");
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isBetween(1L, 2L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void datagramsOfAClosedSocketAreCountedWhenItsDirectorDiesUnlessThatLeftHealthy(boolean healthy) {
        try (var gateway = one("spool: off, session: none").start()) {
            gateway.setHealth("a", healthy ? DirectorHealth.UP : DirectorHealth.SLOW);
            device.send(gateway, "unread");
            a.await(0);
            drain(gateway, "a");
            await("its socket is closed", () -> gateway.directorState("a").inFlight() == 0);
            gateway.awaitReauthorised();

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);

            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isEqualTo(healthy ? 0 : 1);
        }
    }

    @Test
    void theDatagramsOfTwoDirectorsThatDieInTurnAreAllCounted() {
        var time = new ScaledTicker(0);
        try (var gateway = both("spool: off, session: none").ticker(time).start()) {
            IntStream.range(0, 10).forEach(_ -> device.send(gateway, "unread"));
            await("all are sent", () -> gateway.messages(Count.RELAYED) == 10);
            time.skip(Duration.ofSeconds(2));

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            await("the sockets are replaced", () -> gateway.directorState("b").inFlight() == 0);
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);

            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isEqualTo(10);
        }
    }

    @Test
    void datagramsWaitForADirector() {
        try (var gateway = one("timeouts: {queue: 1h}").healthUnknown().start()) {
            device.send(gateway, "one");
            device.send(gateway, "two");
            await("both are read", () -> gateway.messages(Count.RECEIVED) == 2);

            gateway.setHealth("a", DirectorHealth.UP);

            a.await(1);
            assertThat(a.texts()).containsExactly("one", "two");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "source"})
    void whatHasWaitedTooLongIsDroppedAndCounted(String session) {
        try (var gateway = one("spool: off, session: " + session + ", timeouts: {queue: 100ms}")
                .start()) {
            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);

            device.send(gateway, "one");
            device.send(gateway, "two");

            awaitRefused(gateway, "no_healthy_director", 2);
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(2);
        }
    }

    @Test
    void sessionsReturnToADirectorThatIsBack() {
        var options = both("session: source").rebalance(new RebalanceSettings(true, 10, Duration.ZERO, Duration.ZERO));
        try (var gateway = options.start()) {
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);
            var other = peer("127.0.0.3", 0);
            device.send(gateway, "message");
            other.send(gateway, "message");
            a.await(1);

            gateway.setHealth("b", DirectorHealth.UP);
            await("one session has left a", () -> gateway.directorState("a").inFlight() == 1);
            device.send(gateway, "message");
            other.send(gateway, "message");

            a.await(2);
            b.await(0);
        }
    }

    @Test
    void aShutdownSendsWhatTheKernelHolds() {
        try (var gateway = one("session: source").start()) {
            whileNotReading(gateway, () -> {
                IntStream.range(0, 100).forEach(_ -> device.send(gateway, "message"));
                gateway.dataPlane().closeIdleDownstream();
            });

            gateway.awaitIdle();
            a.await(99);
        }
    }

    @Test
    void aShutdownWaitsForAReply() {
        try (var gateway = one("session: request_reply, timeouts: {reply: 1h}").start()) {
            device.send(gateway, "inform");
            var request = a.await(0);

            gateway.stopListening();
            assertThat(gateway.dataPlane().inFlight().join()).isEqualTo(1);
            a.send(request.sender(), "response");

            assertThat(device.await(0).text()).isEqualTo("response");
        }
    }

    @Test
    void theDeadlineOfAShutdownDropsWhatWaitsAndCountsIt() {
        try (var gateway =
                one("spool: off, timeouts: {queue: 1h}").healthUnknown().start()) {
            device.send(gateway, "message");
            await("it is read", () -> gateway.messages(Count.RECEIVED) == 1);
            gateway.stopListening();

            assertThat(gateway.dataPlane().cutAll().join()).isEqualTo(1);
            awaitRefused(gateway, "shutting_down", 1);
        }
    }
}
