package dev.usher.gateway.control.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SampleRows;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenSilenceCacheIT {
    private final FakeTicker time = new FakeTicker();

    @Test
    void followsTheStoreAndForgetsItsAnswerWhileItIsAway(@TempDir Path folder) {
        TokenSilenceCache cache;
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system())) {
            cache = new TokenSilenceCache(store, time);
            addCluster(store, "west");
            ConnectionFaults.await("the store is read", () -> cache.current().containsKey(new ClusterName("west")));

            addCluster(store, "east");
            assertThat(cache.current()).hasSize(1);
            time.advance(Duration.ofMinutes(1));
            ConnectionFaults.await(
                    "the store is read again", () -> cache.current().size() == 2);
        }

        time.advance(Duration.ofMinutes(5));
        assertThat(cache.current()).hasSize(2);
        time.advance(Duration.ofSeconds(1));
        assertThat(cache.current()).isEmpty();
    }

    private static void addCluster(Store store, String name) {
        store.change(changes -> {
                    changes.put(SampleRows.cluster(name));
                    changes.logActivity(new ActivityLogEntry(
                            "ops@example.com", "192.0.2.7", "Cluster", name, "CreatedCluster", ""));
                    return name;
                })
                .join();
    }
}
