package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding.State;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A Device pauses within a message, or keeps its connection open, while its listener ends.
class HalfClosedDeviceIT extends HoldCheckScenario {
    private final SkippingTicker time = new SkippingTicker();

    @Test
    void aStopWaitsForTheRestOfAMessage() throws IOException {
        try (var gateway = start();
                var lines = connect(gateway.port());
                var counted = connect(gateway.port());
                var silent = connect(gateway.port())) {
            write(lines, "<13>a\n<13>b");
            write(counted, "5 <13>c6 ");
            write(silent, "<13>e\n");
            await("all is read", () -> gateway.messages(Count.RECEIVED) == 3);
            gateway.dataPlane().closeIdleDownstream();
            assertThat(readToEnd(lines) + readToEnd(counted)).isEmpty();

            for (int i = 0; i < 30; i++) {
                gateway.passSilence(Duration.ofMillis(200));
            }
            await("the whole messages are confirmed", () -> gateway.ledger().confirmed() == 3);
            write(lines, "b\n");
            write(counted, "<13>dd");

            gateway.awaitIdle();
            assertThat(first.lines).containsExactlyInAnyOrder("<13>a", "<13>bb", "<13>c", "<13>dd", "<13>e");
        }
    }

    @Test
    void theBeginningOfAMessageIsDeliveredBeforeTheDeadline() throws IOException {
        try (var gateway = start();
                var device = connect(gateway.port())) {
            write(device, "<13>a\n<13>b");
            await("all is read", () -> gateway.messages(Count.RECEIVED) == 1);

            gateway.dataPlane().announceCut(Duration.ofSeconds(30));
            gateway.dataPlane().closeIdleDownstream();
            gateway.passSilence(Duration.ofSeconds(28));

            gateway.awaitIdle();
            assertThat(first.lines).containsExactly("<13>a", "<13>b");
            assertThat(advice(gateway)).contains("drain_timeout").doesNotContain("max_size");
        }
    }

    @Test
    void aDeviceThatWritesOnAfterTheHalfCloseHasPossiblyLostAMessage() throws IOException {
        try (var gateway = start();
                var device = connect(gateway.port())) {
            halfClose(gateway, device);

            for (int i = 0; i < 4; i++) {
                passSteps(gateway, 1);
                write(device, "<13>b\n");
            }
            passSteps(gateway, 8);

            gateway.awaitIdle();
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isOne();
            assertThat(gateway.ledger().received()).isEqualTo(5);
            assertThat(gateway.ledger().dropped()).isZero();
            gateway.dataPlane().overview().measureNow();
            var finding = gateway.dataPlane().overview().findings().getFirst();
            assertThat(finding.subject().code()).isEqualTo("possibly_lost");
            assertThat(finding.words().cause()).contains("half-close");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQuietDeviceRaisesNoAlarmAndIsCountedUnlessItCloses(boolean closes) throws IOException {
        try (var gateway = start();
                var device = connect(gateway.port())) {
            halfClose(gateway, device);

            if (closes) {
                write(device, "<13>b\n");
                device.shutdownOutput();
            } else {
                passSteps(gateway, 8);
            }

            gateway.awaitIdle();
            assertThat(gateway.metrics())
                    .containsPattern("outcome=\"next_possibly_lost\"[^ ]* " + (closes ? "0" : "1"));
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
            gateway.dataPlane().overview().measureNow();
            assertThat(gateway.dataPlane().overview().findings()).noneMatch(each -> each.state() == State.LOSING);
        }
    }

    private void halfClose(TestGateway gateway, Socket device) throws IOException {
        write(device, "<13>a\n");
        await("it is read", () -> gateway.messages(Count.RECEIVED) == 1);
        gateway.dataPlane().closeIdleDownstream();
        assertThat(readToEnd(device)).isEmpty();
    }

    /// Lets time pass in steps so short that the gateway does not take them for a stall of its own.
    private static void passSteps(TestGateway gateway, int steps) {
        for (int i = 0; i < steps; i++) {
            gateway.passSilence(Duration.ofMillis(200));
        }
    }

    @Test
    void onlyALongMessageBringsTheAdviceToRaiseTheLimit() throws IOException {
        try (var gateway = start()) {
            send(gateway, "<13>" + "a".repeat(70_000) + "\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            assertThat(advice(gateway)).contains("messages.max_size");
        }
    }

    private static String advice(TestGateway gateway) {
        gateway.dataPlane().overview().measureNow();
        var finding = gateway.dataPlane().overview().findings().getFirst();
        assertThat(finding.subject().code()).isEqualTo("truncated");
        return finding.words().nextStep();
    }

    private TestGateway start() {
        return TestGatewayOptions.with()
                .director("first", first.port())
                .listener("protocol: tcp, framing: auto, director_framing: lf, share_connections: false")
                .ticker(time)
                .start();
    }
}
