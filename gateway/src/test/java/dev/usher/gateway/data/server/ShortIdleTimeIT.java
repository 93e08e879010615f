package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.ConnectionFaults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Distance;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Directors that close idle HTTP/1.1 connections sooner than the gateway would.
class ShortIdleTimeIT {

    private static final int AGENTS = 10;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeout=2             | 1500 | 2
            max=100, Timeout = 3  | 2500 | 2
            timeout=0             | 0    | 2
            timeout=3600          | 1500 | 1
            timeout=soon          | 1500 | 1
            """)
    void theKeepAliveHeaderLimitsReuse(String value, int pauseMillis, int connections) throws IOException {
        try (var director = closingAfter(Duration.ofMinutes(1), "Keep-Alive: " + value + "\r\n");
                var gateway = TestGatewayOptions.with(director).start();
                var agent = RawClient.connect(gateway.port())) {
            assertThat(agent.post("/v1/logs", "first").status()).isEqualTo(200);

            gateway.passSilence(Duration.ofMillis(pauseMillis));

            assertThat(agent.post("/v1/logs", "second").status()).isEqualTo(200);
            assertThat(director.connections()).hasSize(connections);
        }
    }

    /// The Director is 40 ms away, so a request that leaves after 1.96 s or more crosses its close.
    @Test
    @Tag("soak")
    @Tag("failures")
    void noPostFailsOnceTheGatewayHasSeenACloseOnAnyEventLoop() throws IOException {
        try (var distance = new Distance(Duration.ofMillis(40));
                var director = closingAfter(Duration.ofSeconds(2), "");
                var gateway = TestGatewayOptions.with()
                        .director("a", distance.toTcp(director.port()))
                        .eventLoops(6)
                        .start()) {
            var agents = new ArrayList<RawClient>();
            for (int i = 0; i < AGENTS; i++) {
                agents.add(RawClient.connect(gateway.port()));
            }
            var statuses = new ArrayList<>(flush(agents.subList(0, 1)));
            await("the Director closes", () -> director.openConnections() == 0);
            pause(Duration.ofMillis(200));

            for (int millis = 1_940; millis < 2_000; millis += 5) {
                statuses.addAll(flush(agents));
                pause(Duration.ofMillis(millis));
            }

            for (var agent : agents) {
                agent.close();
            }
            assertThat(statuses).filteredOn(status -> status != 200).isEmpty();
            assertThat(director.received()).hasSameSizeAs(statuses);
        }
    }

    private static List<Integer> flush(List<RawClient> agents) throws IOException {
        for (var agent : agents) {
            agent.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nbatch");
        }
        var statuses = new ArrayList<Integer>();
        for (var agent : agents) {
            statuses.add(agent.reply().status());
        }
        return statuses;
    }

    private static StubDirector closingAfter(Duration idle, String field) {
        return StubDirector.scripted("a", stub -> {
            stub.socket().setSoTimeout((int) idle.toMillis());
            try {
                while (stub.request() != null) {
                    stub.send("HTTP/1.1 200 OK\r\n" + field + "Content-Length: 0\r\n\r\n");
                }
            } catch (SocketTimeoutException _) {
                stub.socket().close();
            }
        });
    }
}
