package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directors that end their output first, and pauses of either side. The gateway takes the Directors in turn.
class SyslogConfirmationIT {
    private final SocketDirector first = new SocketDirector("director-1");
    private final SocketDirector second = new SocketDirector("director-2");
    private final ScaledTicker time = new ScaledTicker(1);

    @AfterEach
    void closeDirectors() {
        first.close();
        second.close();
    }

    /// nginx and `docker-proxy` pass the close of their collector on in this way, and discard what follows.
    @ParameterizedTest
    @ValueSource(strings = {"<13>a\n", "5 <13>a"})
    void aDirectorThatEndsItsOutputUnaskedHasNotConfirmed(String message) throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            write(device, message);
            var connection = first.accept();
            expect(connection, message);

            connection.shutdownOutput();

            assertThat(second.readNextConnection()).isEqualTo(message);
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isOne();
        }
    }

    /// Its kernel sends the same FIN as for a half-close.
    @Test
    void aDirectorThatDiesAfterItHasReadEverythingHasNotConfirmed() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            expect(first.accept(), "a\n");

            first.kill();

            assertThat(second.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void aPauseOfTheGatewayTimesNoDirectorOut() throws IOException {
        try (var gateway = gateway(", messages: {confirm_interval: 100ms, confirm_timeout: 2s}")
                        .eventLoops(1)
                        .start();
                var device = connect(gateway.port())) {
            write(device, "a\nhalf of ");
            try (var connection = first.accept()) {
                assertThat(readToEnd(connection)).isEqualTo("a\n");

                gateway.runOnEventLoop(() -> ConnectionFaults.pause(Duration.ofSeconds(2)));
                letEventLoopRun(gateway, 0);
            }
            write(device, "b\n");

            assertThat(first.readNextConnection()).isEqualTo("half of b\n");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
            gateway.dataPlane().cutAll().join();
        }
    }

    /// Returns after `millis`, when the event loop has handled all that happened before.
    private static void letEventLoopRun(TestGateway gateway, int millis) {
        gateway.awaitReauthorised();
        ConnectionFaults.pause(Duration.ofMillis(millis));
        gateway.awaitReauthorised();
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with()
                .directors(first, second)
                .ticker(time)
                .listener(HoldCheckScenario.scriptedListener(settings));
    }
}
