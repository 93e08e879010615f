package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebalanceRequestBroadcasterIT {
    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aNewRequestIsFollowedOnceWhateverTheClockOfItsGatewaySays(int hours) {
        var time = new FakeTicker();
        var otherTime = new FakeTicker();
        var followed = new ArrayList<ClusterName>();
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), otherTime)) {
            new RebalanceRequestBroadcaster(store, time, followed::add).start(time);
            var clusters =
                    Stream.of("north", "south", "west").map(ClusterName::new).toList();

            for (var cluster : clusters) {
                RebalanceRequestBroadcaster.save(store, AUTHOR, cluster).join();
                ConnectionFaults.await("the request is followed", () -> {
                    time.advance(Duration.ofMillis(20));
                    return followed.contains(cluster);
                });
                otherTime.stepWallClock(Duration.ofHours(hours));
            }

            assertThat(followed).isEqualTo(clusters);
        }
    }
}
