package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A gateway whose Director is another gateway, which holds a sender back. The clock of the inner gateway stands
/// still, so its rate limit stays reached.
class ChainedLimitsIT {
    private final ScaledTicker time = new ScaledTicker(0);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOuterGatewayTakesTheInnerOneNeitherForBrokenNorForFull(boolean grpc) throws IOException {
        try (var fallback = StubDirector.answering("b");
                var inner = innerGatewayAtItsLimit();
                var outer = RoutingIT.start(
                        TestGatewayOptions.with().ticker(time).listener(RoutingIT.FALLBACK),
                        inner.port(),
                        fallback.port(),
                        Map.of());
                var client = RawHttp2Connection.connect(outer.port())) {
            for (int i = 0; i < 20; i++) {
                time.skip(Duration.ofSeconds(1));
                int id = 2 * i + 1;
                var type = grpc ? "content-type: application/grpc" : "content-type: text/plain";
                var response = client.request(id, "POST", "/", true, type).response(id);

                assertThat(grpc ? response.headers().get("grpc-status") : response.status())
                        .isEqualTo(grpc ? "14" : "503");
                outer.logEntry(i);
                var endpoint = outer.directorState("a")
                        .endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", inner.port()));
                assertThat(endpoint.refusals.hasNoRoom(time.nanos())).isFalse();
            }

            assertThat(outer.ejected()).isEmpty();
            assertThat(fallback.received()).isEmpty();
            assertThat(inner.metrics()).doesNotContainPattern("outcome=\"lost\"[^ ]* [1-9]");
        }
    }

    private static TestGateway innerGatewayAtItsLimit() throws IOException {
        var inner = TestGatewayOptions.with(StubDirector.answering("collector"))
                .ticker(new ScaledTicker(0))
                .listener("limits: {requests_per_second_per_source: 1}")
                .start();
        try (var client = RawClient.connect(inner.port())) {
            for (int i = 0; i < 10; i++) {
                client.post("/", "data");
            }
        }
        return inner;
    }
}
