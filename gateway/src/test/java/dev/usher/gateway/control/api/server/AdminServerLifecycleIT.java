package dev.usher.gateway.control.api.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.config.process.MetricsSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(60)
@ExtendWith(VertxExtension.class)
class AdminServerLifecycleIT {

    private final int adminPort = FreePorts.reserveConsecutive(1);
    private final TestAdminServer other;

    AdminServerLifecycleIT() throws Exception {
        other = new TestAdminServer();
    }

    @AfterEach
    void close() throws Exception {
        other.close();
    }

    @Test
    void aTakenMetricsPortFreesTheAdminPortAgain(Vertx vertx) {
        assertThatThrownBy(deploy(vertx, other.port())::await).hasMessageContaining("metrics.address");

        assertThat(vertx.deploymentIDs()).isEmpty();
        FreePorts.awaitTcpClosed(adminPort);
    }

    @Test
    void undeployingFreesBothPorts(Vertx vertx) {
        int metricsPort = FreePorts.reserveConsecutive(1);
        var server = deploy(vertx, metricsPort).await();
        assertThat(vertx.deploymentIDs()).containsExactly(server.deploymentID());

        server.undeploy().await();

        FreePorts.awaitTcpClosed(adminPort);
        FreePorts.awaitTcpClosed(metricsPort);
    }

    private Future<AdminServer> deploy(Vertx vertx, int metricsPort) {
        return AdminServer.deploy(
                vertx,
                AdminServerBinding.plainHttp("127.0.0.1", adminPort),
                new MetricsSettings(new HostAndPort("127.0.0.1", metricsPort), null),
                other.dependencies);
    }
}
