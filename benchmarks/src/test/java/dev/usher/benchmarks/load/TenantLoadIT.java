package dev.usher.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.benchmarks.load.TenantLoad.Counts;
import dev.usher.benchmarks.load.TenantLoad.Habits;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TenantLoadIT {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void requestsThatFindNoConnectionAreCountedAsUnsent() {
        var load = loadOn(_ -> {});

        load.setRate(2000);

        assertThat(awaitCounts(load, counts -> counts.unsent() > 0).answered()).isZero();
    }

    @Test
    void refusedRequestsAreNotCountedAsUnsent() {
        var load = loadOn(request -> request.end()
                .onSuccess(_ -> request.response().setStatusCode(503).end()));

        load.setRate(20);

        assertThat(awaitCounts(load, counts -> counts.refused() >= 3).unsent()).isZero();
    }

    private Counts awaitCounts(TenantLoad load, Predicate<Counts> condition) {
        var reached = new CompletableFuture<Counts>();
        vertx.setPeriodic(10, _ -> {
            var counts = load.counts();
            if (condition.test(counts)) {
                reached.complete(counts);
            }
        });
        return reached.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private TenantLoad loadOn(Handler<HttpServerRequest> director) {
        var server = vertx.createHttpServer()
                .requestHandler(director)
                .listen(0, "127.0.0.1")
                .await();
        return new TenantLoad(
                vertx, "acme", "secret", List.of(server.actualPort()), new Habits(false, 100, false, false));
    }
}
