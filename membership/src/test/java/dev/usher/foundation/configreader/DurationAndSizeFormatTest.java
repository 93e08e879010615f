package dev.usher.foundation.configreader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationAndSizeFormatTest {

    @ParameterizedTest
    @CsvSource({"500ms,500", "30s,30000", "5m,300000", "1h,3600000", "2d,172800000", "0s,0", "1500ms,1500"})
    void parsesAndFormatsDurations(String text, long millis) {
        var duration = DurationAndSizeFormat.parseDuration(text);

        assertThat(duration.toMillis()).isEqualTo(millis);
        assertThat(DurationAndSizeFormat.format(duration)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0B,0", "1B,1", "1025B,1025", "32KiB,32768", "64MiB,67108864", "2GiB,2147483648"})
    void parsesAndFormatsSizes(String text, long bytes) {
        assertThat(DurationAndSizeFormat.parseSize(text)).isEqualTo(bytes);
        assertThat(DurationAndSizeFormat.format(bytes)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "-1s", "1,5s", "1h30", "s", "1M", "1m1h", "0.5ms", "9999999999999999s", "٣s"})
    void rejectsInvalidDurations(String text) {
        assertThatThrownBy(() -> DurationAndSizeFormat.parseDuration(text))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "5K", "5KB", "-1B", "1,5MiB", "1.024B", "999999999999999GiB"})
    void rejectsInvalidSizes(String text) {
        assertThatThrownBy(() -> DurationAndSizeFormat.parseSize(text))
                .isInstanceOfAny(IllegalArgumentException.class, ArithmeticException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-02-22T00:00:00Z", "2027-02-22T01:00:00+01:00"})
    void parsesInstantsWithTheirOffset(String text) {
        assertThat(DurationAndSizeFormat.parseInstant(text)).isEqualTo(Instant.parse("2027-02-22T00:00:00Z"));
    }
}
