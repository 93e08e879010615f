package dev.usher.gateway.data.observability;

import static org.assertj.core.api.Assertions.assertThat;

class SpoolMetricTest {

@ParameterizedTest
@CsvSource({"70000, 60", "0, 0"})
void theAgeIsInSecondsAndNotNegativeAfterTheClockWasSetBack(long nowEpochMillis, long seconds) {
var spool = new SpoolStatus(new ListenerName("a"), "tcp", "/a.tcp", false, 9, 1, 1, 0, Instant.ofEpochSecond(10), 1, 0, 0, 0, 0, null);

assertThat(SpoolMetric.all(nowEpochMillis)).filteredOn(metric -> metric.name().endsWith("_age_seconds")).map(metric -> metric.value().applyAsLong(spool)).containsExactly(seconds);
}
}
