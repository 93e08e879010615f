package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {

    @ParameterizedTest
    @CsvSource({
        "0 2 * * 0,        2026-11-29T02:00:00Z",
        "0 2 * * 7,        2026-11-29T02:00:00Z",
        "0 2 * * SUN,      2026-11-29T02:00:00Z",
        "30 0 2 * * 0,     2026-11-29T02:00:30Z",
        "0 0 29 2 *,       2028-02-29T00:00:00Z",
        "'0,30 * * * * *', 2026-11-23T00:00:30Z",
        "15 0-58 * * * *,  2026-11-23T00:00:15Z",
        "'0,45 0 * * * *', 2026-11-23T00:00:45Z",
    })
    void parsesFiveOrSixFieldsInUtc(String text, Instant next) {
        assertThat(CronSchedule.parse(text).nextAfter(Instant.parse("2026-11-23T00:00:00Z"), ZoneId.of("UTC")))
                .contains(next);
    }

    @ParameterizedTest
    @CsvSource({
        "SUN-THU, 0-4",
        "sun-thu, 0-4",
        "Sun-Sat/2, '0,2,4,6'",
        "'SUN-TUE,FRI', '0,1,2,5'",
        "'FRI,SUN-2', '0,1,2,5'",
        "SUN-SUN, 0",
        "FRI-SUN, '5,6,0'",
        "5-7, '5,6,0'",
        "MON-SUN, *",
        "0-7, *",
        "'SAT,SUN', '6,0'",
    })
    void namesOfDaysMeanTheSameAsTheirNumbers(String days, String numbers) {
        assertThat(firings("0 2 * * " + days)).isEqualTo(firings("0 2 * * " + numbers));
    }

    private static List<Instant> firings(String text) {
        var schedule = CronSchedule.parse(text);
        return Stream.iterate(
                        Instant.parse("2026-11-23T00:00:00Z"),
                        last -> schedule.nextAfter(last, ZoneId.of("UTC")).orElseThrow())
                .limit(15)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x",
                "* * * *",
                "* * * * * * *",
                "61 * * * *",
                "0 0 30 2 *",
                "@daily",
                "0 2 L * *",
                "*/0 * * * *"
            })
    void rejectsInvalidExpressionsAndThoseThatAreNeverDue(String text) {
        assertThatThrownBy(() -> CronSchedule.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected");
    }

    @ParameterizedTest
    @CsvSource({
        "*/20 * * * * *,       20",
        "'0,29 5 2 * * *',     29",
        "'0,45 * * * * *',     15",
        "'0,45 0-1 2 * * *',   15",
        "'0,45 0,59 * * * *',  15",
        "'0,45 0,59 0,23 * * *', 15",
        "* * * * * *,          1",
    })
    void twoFiringsAreNeverCloserThan30Seconds(String text, int gap) {
        assertThatThrownBy(() -> CronSchedule.parse(text)).hasMessageContaining("due twice within " + gap + " s");
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/cron/firings.txt", delimiter = '|')
    void firesWhenAnotherImplementationDoes(String text, ZoneId zone, OffsetDateTime start, String firings) {
        var schedule = CronSchedule.parse(text);
        var previous = start.toInstant();
        for (var firing : firings.split(" ", -1)) {
            var expected = OffsetDateTime.parse(firing).toInstant();
            assertThat(schedule.nextAfter(previous, zone))
                    .as("%s in %s", text, zone)
                    .contains(expected);
            assertThat(schedule.nextAfter(expected.minusNanos(1), zone)).contains(expected);
            previous = expected;
        }
    }

    @Test
    void aFixedTimeIsNotDueAgainDuringTheRepeatedHour() {
        assertThat(CronSchedule.parse("30 2 * * *")
                        .nextAfter(Instant.parse("2024-10-27T02:00:00+01:00"), ZoneId.of("Europe/Berlin")))
                .contains(Instant.parse("2024-10-28T02:30:00+01:00"));
    }

    @ParameterizedTest
    @CsvSource({
        "40 * * * *, 2024-10-06T01:40:00+10:30, 2024-10-06T02:40:00+11:00",
        "40 * * * *, 2024-04-07T01:40:00+11:00, 2024-04-07T01:40:00+10:30",
        "0 0 */2 * 1, 2023-01-30T12:00:00+11:00, 2023-01-31T00:00:00+11:00",
    })
    void firesAtMatchingTimesThatTheOtherImplementationOmits(String text, Instant start, Instant next) {
        assertThat(CronSchedule.parse(text).nextAfter(start, ZoneId.of("Australia/Lord_Howe")))
                .contains(next);
    }

    @Test
    void toStringIsTheExpressionAsWritten() {
        assertThat(CronSchedule.parse("0 2 * * 0")).hasToString("0 2 * * 0");
    }

    @Test
    void equalExpressionsAreEqualSchedules() {
        var schedule = CronSchedule.parse("0 2 * * 0");

        assertThat(schedule).isEqualTo(CronSchedule.parse("0 2 * * 0")).isNotEqualTo(CronSchedule.parse("0 3 * * 0"));
        assertThat(schedule).hasSameHashCodeAs(CronSchedule.parse("0 2 * * 0"));
    }
}
