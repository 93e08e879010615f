package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rejection counts against a Director only if its peers accept such requests.
@Timeout(60)
class RejectingDirectorIT {
    private static final int REQUESTS = 1200;
    private static final String HASHING = "policy: consistent_hash, hash_on: 'header:x-sender'";

    @ParameterizedTest
    @ValueSource(strings = {"policy: least_requests", HASHING})
    void aDirectorThatRejectsWhatItsPeersAcceptGetsFewRequests(String balancing) throws IOException {
        var broken = director("broken", _ -> 404);
        try (var gateway = TestGatewayOptions.with(broken, director("b", _ -> 200), director("c", _ -> 200))
                .balancing(balancing)
                .start()) {
            send(gateway);

            assertThat(broken.received()).hasSizeBetween(1, REQUESTS * 15 / 100);
            assertThat(gateway.directorState(broken).faults())
                    .isGreaterThan(broken.received().size() / 3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy: least_requests", HASHING})
    void theBadRequestsOfOneSenderCountAgainstNobody(String balancing) throws IOException {
        var directors = Stream.of("a", "b", "c")
                .map(name -> director(name, request -> request.field("x-sender").equals("0") ? 400 : 200))
                .toArray(StubDirector[]::new);
        try (var gateway =
                TestGatewayOptions.with(directors).balancing(balancing).start()) {
            send(gateway);

            assertThat(gateway.ejected()).isEmpty();
            assertThat(directors)
                    .allSatisfy(each -> assertThat(gateway.directorState(each).faults())
                            .isLessThan(each.received().size() / 10));
        }
    }

    /// Sender 0 sends a third of the requests.
    private static void send(TestGateway gateway) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < REQUESTS; i++) {
                client.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nX-Sender: " + (i % 3 == 0 ? 0 : i % 50)
                                + "\r\nContent-Length: 1\r\n\r\nx")
                        .reply();
            }
        }
        gateway.awaitIdle();
    }

    private static StubDirector director(String name, ToIntFunction<ReceivedRequest> status) {
        return StubDirector.scripted(name, stub -> {
            for (var request = stub.request(); request != null; request = stub.request()) {
                stub.send("HTTP/1.1 " + status.applyAsInt(request) + " X\r\nContent-Length: 0\r\n\r\n");
            }
        });
    }
}
