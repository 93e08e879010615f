package dev.usher.foundation.configreader;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses and formats durations and byte sizes; parses instants. The parsers throw
/// IllegalArgumentException, DateTimeException or ArithmeticException for invalid text.
public final class DurationAndSizeFormat {

    private static final Pattern NUMBER_AND_UNIT =
            Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?|\\.\\d{1,9})\\h*([A-Za-z]+)\\h*");
    private static final Pattern LOCAL_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+)?");

    private static final List<Unit> MILLISECONDS = List.of(
            new Unit("d", 86_400_000),
            new Unit("h", 3_600_000),
            new Unit("m", 60_000),
            new Unit("s", 1000),
            new Unit("ms", 1));
    private static final List<Unit> BYTES =
            List.of(new Unit("GiB", 1 << 30), new Unit("MiB", 1 << 20), new Unit("KiB", 1 << 10), new Unit("B", 1));

    private record Unit(String name, long factor) {}

    private DurationAndSizeFormat() {}

    /// Parses `500ms`, `2d`, `1h30m`, `1.5h`, `5 minutes` or `PT30S`.
    public static Duration parseDuration(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        if (text.matches("[\\d.]+\\h*M")) {
            throw new UnclearValueException("M can mean minutes or months");
        }
        var millis = text.matches("P[\\dDTHMS.]+")
                ? BigDecimal.valueOf(Duration.parse(text).toNanos(), 6)
                : sumMillis(text);
        if (millis.stripTrailingZeros().scale() > 0) {
            throw new UnclearValueException("finer than a millisecond");
        }
        return Duration.ofMillis(millis.longValueExact());
    }

    private static BigDecimal sumMillis(String text) {
        var part = NUMBER_AND_UNIT.matcher(text);
        var sum = BigDecimal.ZERO;
        long previousUnit = Long.MAX_VALUE;
        do {
            if (!part.lookingAt()) {
                throw new IllegalArgumentException("not a number with a unit");
            }
            long unit = unitMillis(part.group(2));
            if (unit >= previousUnit) {
                throw new UnclearValueException("each unit must be smaller than the one before it");
            }
            previousUnit = unit;
            sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
            part.region(part.end(), text.length());
        } while (part.regionStart() < text.length());
        return sum;
    }

    private static long unitMillis(String unit) {
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "ms", "msec", "millis", "millisecond", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            case "w", "week", "weeks" -> 604_800_000;
            default -> throw new IllegalArgumentException("not a unit of time");
        };
    }

    /// Formats a duration in the largest unit that needs no fraction.
    public static String format(Duration duration) {
        return duration.toMillis() == 0 ? "0s" : format(duration.toMillis(), MILLISECONDS);
    }

    /// Parses `512B`, `32 KiB`, `64Mi` or `1.5GiB` to a number of bytes, rounded down.
    public static long parseSize(String text) {
        var size = NUMBER_AND_UNIT.matcher(text);
        if (!size.matches()) {
            throw new IllegalArgumentException("not a number with a unit");
        }
        long unit = switch (size.group(2).toLowerCase(Locale.ROOT)) {
            case "b", "byte", "bytes" -> 1;
            case "ki", "kib" -> 1 << 10;
            case "mi", "mib" -> 1 << 20;
            case "gi", "gib" -> 1 << 30;
            case "k", "kb", "m", "mb", "g", "gb" ->
                throw new UnclearValueException(size.group(2) + " can mean a power of 1000 or of 1024");
            default -> throw new IllegalArgumentException("not a unit of size");
        };
        if (unit == 1 && text.contains(".")) {
            throw new UnclearValueException("a byte has no fractions");
        }
        return new BigDecimal(size.group(1))
                .multiply(BigDecimal.valueOf(unit))
                .toBigInteger()
                .longValueExact();
    }

    /// Formats a size in the largest unit that needs no fraction.
    public static String format(long bytes) {
        return bytes == 0 ? "0B" : format(bytes, BYTES);
    }

    /// Parses `2027-02-22T00:00:00Z`, also with another offset or as `2027-02-22 00:00 UTC`.
    public static Instant parseInstant(String text) {
        var clean = text.replaceFirst("(?<=^.{10}) ", "T")
                .replaceFirst(" ?(UTC|GMT|Z)$", "Z")
                .replaceFirst(" ?([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
        if (LOCAL_TIME.matcher(clean).matches()) {
            throw new UnclearValueException(
                    clean.contains("T") ? "the time zone is missing" : "the time and its zone are missing");
        }
        return OffsetDateTime.parse(clean).toInstant();
    }

    private static String format(long amount, List<Unit> units) {
        var unit = units.stream()
                .filter(each -> amount % each.factor() == 0)
                .findFirst()
                .orElseThrow();
        return amount / unit.factor() + unit.name();
    }
}
