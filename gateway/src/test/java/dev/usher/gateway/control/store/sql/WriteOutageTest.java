package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteOutageTest {
    private final FakeTicker time = new FakeTicker();

    @Test
    void onlyAWriteThatSucceedsEndsTheOutage(@TempDir Path folder) {
        var outage = new WriteOutage(new SqliteDatabase(folder.resolve("usher.db")), time);
        var refusal = new SQLException("attempt to write a readonly database");
        outage.onRefused(refusal);
        time.advance(Duration.ofHours(1));

        outage.onPolled(() -> CompletableFuture.failedFuture(refusal));
        assertThat(outage.isActive()).isTrue();

        outage.onPolled(() -> CompletableFuture.completedFuture(1));
        assertThat(outage.isActive()).isFalse();
    }

    @Test
    void onlyTimeoutsInARowAreAnOutage(@TempDir Path folder) {
        var outage = new WriteOutage(new SqliteDatabase(folder.resolve("usher.db")), time);
        var timeout = new SQLException("canceling statement due to lock timeout");

        outage.onTimedOut(timeout);
        outage.onCommitted();
        outage.onTimedOut(timeout);
        assertThat(outage.isActive()).isFalse();
        assertThat(outage.stall()).isEmpty();

        outage.onTimedOut(timeout);
        assertThat(outage.isActive()).isTrue();
        assertThat(outage.stall()).contains("writes keep timing out", "lock timeout");

        outage.onPolled(() -> CompletableFuture.completedFuture(1));
        assertThat(outage.isActive()).isFalse();
        assertThat(outage.stall()).isEmpty();
    }
}
