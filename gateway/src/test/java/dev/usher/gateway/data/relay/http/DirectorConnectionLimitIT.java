package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The limit of connections to a Director holds for all event loops together.
@Timeout(60)
class DirectorConnectionLimitIT {
    private static final int LIMIT = 20;

    @ParameterizedTest
    @ValueSource(ints = {1, 64})
    void oneAgentAfterAnotherCanUseAllConnectionsAndNoMore(int eventLoops) throws IOException {
        var director = StubDirector.answering("a");
        try (var gateway = TestGatewayOptions.with(director)
                .listener("protocol: http")
                .eventLoops(eventLoops)
                .connectionsPerDirector(LIMIT)
                .start()) {
            for (int round = 1; round <= 3; round++) {
                try (var agent = RawHttp2Connection.connect(gateway.port());
                        var other = RawClient.connect(gateway.port())) {
                    for (int stream = 1; stream < 2 * LIMIT; stream += 2) {
                        agent.request(stream, "POST", "/", false);
                    }
                    int sent = round * LIMIT;
                    await("all requests are open", () -> director.received().size() == sent);

                    assertThat(other.get("/").code()).isEqualTo("overloaded");
                    for (int stream = 1; stream < 2 * LIMIT; stream += 2) {
                        assertThat(agent.data(stream, "x", true)
                                        .response(stream)
                                        .status())
                                .isEqualTo("200");
                    }
                }
            }
        }
    }
}
