package dev.usher.gateway.data.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ExtendWith(VertxExtension.class)
class IngressVerticleIT {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 16})
    void eachEventLoopGetsOneInstance(int eventLoops) {
        try (var gateway = TestGatewayOptions.with().eventLoops(eventLoops).start()) {
            var threads = gateway.dataPlane().eventLoops().collectAll(_ -> List.of(Thread.currentThread()));

            assertThat(threads.join()).hasSize(eventLoops).doesNotHaveDuplicates();
            assertThat(gateway.vertx().deploymentIDs()).hasSize(1);
        }
    }

    @Test
    void aDeploymentThatMissesAnEventLoopFails(Vertx other) {
        try (var gateway = TestGatewayOptions.with().start()) {
            var netty = gateway.dataPlane().eventLoops().shared.netty;

            var deployment = IngressVerticle.deploy(other, gateway.dependencies(), netty);

            assertThatThrownBy(deployment::await).hasMessageContaining("an event loop has no ingress verticle");
        }
    }

    @Test
    void undeployingClosesIdleConnectionsInBothDirections() throws IOException {
        var director = StubDirector.answering("director-1");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(200);

            undeploy(gateway.vertx());

            assertThat(client.ended()).isTrue();
            ConnectionFaults.await("the pool is closed", () -> director.openConnections() == 0);
        }
    }

    @Test
    void undeployingCutsARequestInFlight() throws IOException {
        var answer = new CountDownLatch(1);
        var director = StubDirector.answeringAfter(answer, "director-1");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
            ConnectionFaults.await(
                    "the Director has it", () -> !director.received().isEmpty());

            undeploy(gateway.vertx());

            answer.countDown();
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.SHUTTING_DOWN);
        }
    }

    private static void undeploy(Vertx vertx) {
        List.copyOf(vertx.deploymentIDs()).forEach(id -> vertx.undeploy(id).await());
    }
}
