package dev.usher.gateway.control.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.status.TrafficSeries;
import dev.usher.gateway.core.status.TrafficStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedRequestsRuleTest {

    @Test
    void failedExportsAreMeasuredAgainstAllExports() {
        var traffic = TrafficSeries.NOT_MEASURED.advance(1, new TrafficStep(0, 10, 0, 0, 0, 0, 5000, 1000));

        assertThat(FailedRequestsRule.apply(Condition.HEALTHY, traffic)).isEqualTo(Condition.HEALTHY);
    }

    @ParameterizedTest
    @CsvSource({"9, 9, 1, OK", "201, 10, 1, OK", "200, 10, 1, WARNING", "90, 90, 11, ERROR", "90, 90, 12, OK"})
    void manyFailuresInTheLastMinuteNeedAnOperator(
            int requests, int failures, int stepsAgo, Condition.Severity severity) {
        var traffic = TrafficSeries.NOT_MEASURED
                .advance(1, new TrafficStep(requests, failures, 0, 0, 0, 0, 0))
                .advance(stepsAgo, TrafficStep.IDLE);

        assertThat(FailedRequestsRule.apply(Condition.HEALTHY, traffic).severity())
                .isEqualTo(severity);
    }
}
