package dev.usher.gateway.data.director.health;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;

/// A gateway with real health checks before collectors whose traffic the test serves by hand. The health port of `a`
/// answers as the test says; `b` is a standby that is always healthy.
final class RestartingCollectors implements AutoCloseable {

    final SocketDirector a = new SocketDirector("a");
    final SocketDirector b = new SocketDirector("b");
    final SkippingTicker time = new SkippingTicker();

    /// 0 leaves checks unanswered.
    volatile int checkStatus = 200;

    final StubDirector checksOfA = StubDirector.scripted("checks", connection -> {
        connection.request();
        int status = checkStatus;
        if (status == 0) {
            connection.awaitEnd();
        } else {
            connection.send("HTTP/1.1 " + status + " X\r\nContent-Length: 0\r\n\r\n");
        }
    });
    private final StubDirector checksOfB = StubDirector.answering("checks");

    enum Stop {
        CLOSES_ITS_PORTS,
        ANSWERS_503
    }

    String directorA(int port) {
        return "{name: a, address: 127.0.0.1, services: {http: %d, health: %d}}".formatted(port, checksOfA.port());
    }

    String directorB() {
        return "{name: b, address: 127.0.0.1, weight: 0, services: {http: %d, health: %d}}"
                .formatted(b.port(), checksOfB.port());
    }

    /// With 100 checks, a Director that answers them badly is a last resort for as long as a test takes.
    static String pool(String name, String settings, String... directors) {
        return """
                {name: %s, type: pool, directors: [%s], %s
                  health: {check: http, service: health, interval: 400ms, timeout: 20s, unhealthy_after: 100}}
                """.formatted(name, String.join(", ", directors), settings).replace('\n', ' ');
    }

    TestGatewayOptions options(String listener, String... pools) {
        return TestGatewayOptions.with()
                .ticker(time)
                .withHealthChecks()
                .listener(listener)
                .clusters("[" + String.join(", ", pools) + "]");
    }

    TestGateway startBoth(String listener, String settings) {
        return options(listener, pool("eu-west", settings, directorA(a.port()), directorB()))
                .start();
    }

    /// Returns when all event loops have acted on the failed checks.
    void stop(Stop kind, TestGateway gateway) throws IOException {
        switch (kind) {
            case CLOSES_ITS_PORTS -> {
                a.stopListening();
                checksOfA.close();
            }
            case ANSWERS_503 -> checkStatus = 503;
        }
        awaitHealth(gateway, DirectorHealth.DOWN);
    }

    static void awaitHealth(TestGateway gateway, DirectorHealth health) {
        Eventually.holds(
                "a is " + health,
                Duration.ofSeconds(30),
                () -> gateway.directorState("a").checkedHealth() == health);
        awaitReview(gateway);
    }

    /// Event loops look at their exchanges in every fifth periodic run.
    static void awaitReview(TestGateway gateway) {
        for (int i = 0; i < 5; i++) {
            gateway.awaitPeriodicRun();
        }
    }

    void passDrainTimeout(TestGateway gateway) {
        time.skip(Duration.ofSeconds(31));
        awaitReview(gateway);
    }

    @Override
    public void close() {
        a.close();
        b.close();
        checksOfA.close();
        checksOfB.close();
    }
}
