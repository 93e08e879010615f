package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.observability.MetricRegistry;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpoolMetricTest {

    @ParameterizedTest
    @CsvSource({"70000, 60", "0, 0"})
    void theAgeIsInSecondsAndNotNegativeAfterTheClockWasSetBack(long nowEpochMillis, long seconds) {
        var spool = new SpoolStatus(
                new ListenerName("a"),
                "tcp",
                "/a.tcp",
                false,
                9,
                1,
                1,
                0,
                Instant.ofEpochSecond(10),
                1,
                0,
                0,
                0,
                0,
                null,
                0,
                0);

        var metrics = new MetricRegistry();
        metrics.add(out -> Spools.writeSpool(spool, nowEpochMillis, out));

        var series = "usher_spool_oldest_message_age_seconds{folder=\"/a.tcp\",listener=\"a\"} ";
        assertThat(metrics.scrape().lines()).contains(series + (double) seconds);
    }
}
