package dev.usher.gateway.data.delivery.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmationScheduleTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(longs = {0, 47})
    void devicesThatWriteTogetherConfirmEvenlyWithinOneInterval(long firstWriteSecond) {
        long startNanos = Long.MAX_VALUE - SECOND;
        var perSecond = new int[31];
        for (int device = 0; device < 9000; device++) {
            var schedule = new ConfirmationSchedule(Duration.ofSeconds(30), device, startNanos);
            int age = 0;
            while (!schedule.isDue(age * SECOND, startNanos + (firstWriteSecond + age) * SECOND)) {
                age++;
            }
            perSecond[age]++;
        }

        assertThat(IntStream.of(perSecond).limit(4))
                .as("connections so young that a slow Director's close would not confirm them")
                .containsOnly(0);
        assertThat(IntStream.of(perSecond)).allMatch(count -> count <= 390);
    }
}
