package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Datagrams that have waited for a Director without a spool. The clock stands still unless a test moves it.
class UdpBacklogIT extends UdpFixture {
    private final ScaledTicker time = new ScaledTicker(0);
    private final List<String> texts =
            IntStream.range(0, 40).mapToObj(Integer::toString).toList();

    @ParameterizedTest
    @ValueSource(strings = {"none", "source"})
    void aBacklogLeavesAtAPaceAndIsNotOvertaken(String session) {
        try (var gateway = withoutDirector("session: " + session)) {
            texts.subList(0, 30).forEach(text -> device.send(gateway, text));
            returnAfter(gateway, 30);
            texts.subList(30, 40).forEach(text -> device.send(gateway, text));
            awaitReceived(gateway, 40);

            assertThat(gateway.messages(Count.RELAYED)).isEqualTo(1);
            passTimeUntilRelayed(gateway, 40);
            a.await(39);
            assertThat(a.texts()).isEqualTo(texts);

            texts.forEach(text -> device.send(gateway, text));
            a.await(79);
            time.setSpeed(10);
        }
    }

    @Test
    void sessionsShareThePaceAndDoNotExpireWhileTheyAwaitTheirTurn() {
        try (var gateway = withoutDirector("timeouts: {queue: 10s}")) {
            for (var text : texts.subList(0, 20)) {
                var source = peer("127.0.0.3", 0);
                source.send(gateway, text);
                source.send(gateway, text);
            }
            returnAfter(gateway, 40);
            assertThat(gateway.messages(Count.RELAYED)).isEqualTo(1);

            time.skip(Duration.ofSeconds(11));
            gateway.awaitReauthorised();

            passTimeUntilRelayed(gateway, 40);
            assertThat(gateway.messages(Count.DROPPED)).isZero();
        }
    }

    @Test
    void aSourceThatHasNotWaitedIsNotDelayed() {
        try (var gateway = withoutDirector("session: source")) {
            texts.forEach(text -> device.send(gateway, text));
            returnAfter(gateway, 40);

            peer("127.0.0.3", 0).send(gateway, "new");

            assertThat(a.await(1).text()).isEqualTo("new");
            passTimeUntilRelayed(gateway, 41);
        }
    }

    @Test
    void aFullQueueOutrunsThePaceAndDropsNothing() {
        try (var gateway = withoutDirector("limits: {queue_size: 512KiB}")) {
            texts.forEach(text -> device.send(gateway, text));
            returnAfter(gateway, 40);

            for (int i = 1; i <= 3; i++) {
                device.send(gateway, "x".repeat(60_000));
                awaitReceived(gateway, 40 + i);
            }

            a.await(40);
            assertThat(a.texts()).startsWith(texts.toArray(String[]::new));
            passTimeUntilRelayed(gateway, 43);
            assertThat(gateway.messages(Count.DROPPED)).isZero();
        }
    }

    @Test
    void theDeadlineOfAShutdownSendsWhatOnlyThePaceHeldBack() {
        try (var gateway = withoutDirector("session: source")) {
            texts.forEach(text -> device.send(gateway, text));
            returnAfter(gateway, 40);
            gateway.stopListening();

            gateway.dataPlane().cutAll().join();

            a.await(39);
            assertThat(a.texts()).isEqualTo(texts);
        }
    }

    private TestGateway withoutDirector(String yaml) {
        return one("spool: off, " + yaml).ticker(time).healthUnknown().start();
    }

    private void returnAfter(TestGateway gateway, int datagrams) {
        awaitReceived(gateway, datagrams);
        gateway.setHealth("a", DirectorHealth.UP);
        a.await(0);
        gateway.awaitReauthorised();
    }

    private static void awaitReceived(TestGateway gateway, int datagrams) {
        await("all are read", () -> gateway.messages(Count.RECEIVED) == datagrams);
        gateway.awaitReauthorised();
    }

    private void passTimeUntilRelayed(TestGateway gateway, int datagrams) {
        await("all are sent", () -> {
            time.skip(Duration.ofMillis(10));
            return gateway.messages(Count.RELAYED) == datagrams;
        });
    }
}
