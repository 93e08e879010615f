package dev.usher.gateway.data.relay.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Several connections of a source that exceeds its rate. Its allowance grows only when a test moves the clock.
class ThrottledSourceIT {
    private final ScaledTicker time = new ScaledTicker(0);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewConnectionWaitsForTheRestOfTheEarlierOne(boolean endHasArrived) throws IOException {
        try (var director = new SocketDirector("director-1");
                var gateway = TestGatewayOptions.with()
                        .directors(director)
                        .ticker(time)
                        .listener("protocol: tcp, framing: lf, limits: {messages_per_second_per_source: 10}")
                        .start();
                var earlier = RawClient.connect(gateway.port()).send("<1>early!\n".repeat(50))) {
            if (endHasArrived) {
                earlier.halfClose();
            }
            director.accept();
            try (var later = RawClient.connect(gateway.port()).send("<1>late\n")) {
                later.halfClose();

                // The earlier one passes two messages at a time, so the count is odd once the later one has passed.
                for (long seen = received(gateway); seen % 2 == 0; seen = received(gateway)) {
                    long before = seen;
                    time.skip(Duration.ofSeconds(1));
                    ConnectionFaults.await("more are read", () -> received(gateway) > before);
                }

                assertThat(received(gateway)).isEqualTo(51);
                assertThat(gateway.metrics()).containsPattern("usher_frames_throttled_seconds_total\\S+ [0.]*[1-9]");
                gateway.dataPlane().cutAll().join();
            }
        }
    }

    private static long received(TestGateway gateway) {
        gateway.awaitReauthorised();
        return gateway.messages(Count.RECEIVED);
    }
}
