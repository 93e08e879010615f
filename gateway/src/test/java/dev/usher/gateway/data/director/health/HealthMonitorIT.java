package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.SampleClusters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("quick")
@Timeout(30)
class HealthMonitorIT {

    private static final Duration OFTEN = Duration.ofMillis(100);

    /// Longer than any test waits: a check that comes in time was brought forward.
    private static final Duration RARELY = Duration.ofMinutes(5);

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final BlockingQueue<ReportedHealthChange> changes = new LinkedBlockingQueue<>();
    private final BlockingQueue<DirectorOutage> cutCauses = new LinkedBlockingQueue<>();
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile boolean responsesHang;
    private final int port = FreePorts.reserveConsecutive(1);
    private HttpServer server = start();
    private HealthMonitor monitor = newMonitor();

    @AfterEach
    void stop() {
        released.countDown();
        monitor.close();
        stopServer();
        scheduler.shutdownNow();
        workers.shutdownNow();
    }

    @Test
    void aKilledDirectorIsDown() throws InterruptedException {
        startAndAwaitHealthy(OFTEN);

        stopServer();

        assertThat(nextChange().reason()).startsWith("refused 127.0.0.1:");
        assertThat(cutCauses.take()).isEqualTo(DirectorOutage.FAILED_CHECKS);
    }

    @Test
    void aHungDirectorIsDownAfterTheSilenceTimeout() throws InterruptedException {
        startAndAwaitHealthy(OFTEN, Duration.ofMillis(400));

        responsesHang = true;

        assertThat(nextChange().reason()).startsWith("timeout 127.0.0.1:");
        assertThat(nextChange().reason()).endsWith("no answer in 1000ms");
        assertThat(cutCauses.take()).isEqualTo(DirectorOutage.SILENT);
    }

    @Test
    void aRestartedDirectorIsHealthyAgain() throws InterruptedException {
        startAndAwaitHealthy(OFTEN);
        stopServer();
        assertThat(nextChange().healthy()).isFalse();

        server = start();

        assertThat(nextChange().healthy()).isTrue();
        assertThat(directorStates.of(director()).passesHealthChecks()).isTrue();
    }

    @Test
    void aDeadDirectorIsDownImmediatelyAfterItsEjection() throws InterruptedException {
        startAndAwaitHealthy(RARELY);
        stopServer();

        eject();

        assertThat(nextChange().reason()).isEqualTo("refused by traffic");
        assertThat(nextChange().reason()).startsWith("refused 127.0.0.1:");
    }

    @Test
    void aHealthyDirectorReturnsImmediatelyAfterItsEjection() throws InterruptedException {
        startAndAwaitHealthy(RARELY);

        eject();

        assertThat(nextChange().healthy()).isFalse();
        assertThat(nextChange().healthy()).isTrue();
    }

    private void stopServer() {
        server.stop(0);
        FreePorts.awaitTcpClosed(port);
    }

    private void startAndAwaitHealthy(Duration interval) throws InterruptedException {
        startAndAwaitHealthy(interval, Duration.ofSeconds(5));
    }

    private void startAndAwaitHealthy(Duration interval, Duration timeout) throws InterruptedException {
        monitor.apply(SampleClusters.snapshot(
                1,
                SampleClusters.cluster(
                        BalancingPolicy.LEAST_REQUESTS,
                        new HealthSettings(
                                HealthSettings.CheckKind.HTTP,
                                SampleClusters.HTTP,
                                "/health",
                                interval,
                                timeout,
                                Duration.ofSeconds(1),
                                2,
                                2),
                        List.of(director()))));
        assertThat(nextChange().healthy()).isTrue();
    }

    private void eject() {
        var endpoint = directorStates
                .of(director())
                .endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", port));
        assertThat(endpoint.ejectUnreachable(
                        "refused by traffic", Ticker.system().nanos()))
                .isTrue();
        monitor.onEjected(endpoint);
    }

    private Director director() {
        return SampleClusters.director("director-1", port);
    }

    private HealthMonitor newMonitor() {
        return new HealthMonitor(
                directorStates,
                ReportedHealthChange.addingTo(changes),
                Ticker.system(),
                Timers.on(scheduler),
                (_, cause) -> cutCauses.add(cause),
                null);
    }

    private ReportedHealthChange nextChange() throws InterruptedException {
        var change = changes.poll(10, TimeUnit.SECONDS);
        assertThat(change).as("a change of health").isNotNull();
        return change;
    }

    private HttpServer start() {
        try {
            var created = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            created.setExecutor(workers);
            created.createContext("/health", exchange -> {
                awaitReleaseWhileHanging();
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            created.start();
            return created;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitReleaseWhileHanging() {
        try {
            if (responsesHang) {
                released.await();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
