package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Target version, schedule and timeouts of a cluster's rolling updates.
///
/// @param schedule null without a cron expression
public record RollingUpdateSettings(
        Method method,
        String version,
        @Nullable CronSchedule schedule,
        Duration interval,
        ZoneId timeZone,
        RolloutOptions options) {

    public static final String VERSION_EXPECTED =
            "1 to 64 letters, digits, '.', '_', '+' or '-', the first a letter or digit";

    /// When an update starts.
    public enum Method {
        IMMEDIATE,
        SCHEDULE
    }

    private enum Mode {
        AUTO
    }

    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,63}");

    public static final Key<String> VERSION_KEY = Keys.value(
                    "version", VERSION_EXPECTED, RollingUpdateSettings::parseVersion)
            .required()
            .doc("The version that all Directors should run.");

    private static final Key<Method> METHOD = Keys.choice("method", Method.class)
            .required()
            .doc("When a rollout starts: immediate, or schedule (by cron or interval; missed times are"
                    + " not made up).");

    static final Section<RollingUpdateSettings> KEYS = Section.of(
                    RollingUpdateSettings.class,
                    Keys.choice("mode", Mode.class)
                            .required()
                            .doc("The gateways run the rollout by themselves; there is no other mode."),
                    METHOD,
                    VERSION_KEY,
                    new Key<>("cron", Keys.text(CronSchedule.EXPECTED), RollingUpdateSettings::readSchedule)
                            .in("schedule")
                            .defaultNote("required with `method: schedule`, unless `interval` is given")
                            .doc("When scheduled rollouts start, as five cron fields, or six with seconds in front. Its"
                                    + " times must be at least 30 seconds apart. If both the day of the month and the day of"
                                    + " the week are given, either is enough."),
                    Keys.duration("interval", "30s", "30s", "1d")
                            .doc("Without cron: how often the Directors' versions are compared with `version`. Method"
                                    + " immediate also compares them at each change."),
                    Keys.value(
                                    "time_zone",
                                    "a time zone such as UTC or Europe/Berlin",
                                    RollingUpdateSettings::parseTimeZone)
                            .orElse(ZoneId.of("UTC"))
                            .doc("The time zone of `cron`. A fixed time fires once, even if summer time skips or"
                                    + " repeats it. If the minute or the hour begins with `*`, `cron` fires whenever"
                                    + " the clock matches."),
                    Keys.flat("options", RolloutOptions.KEYS))
            .getter("mode", _ -> Mode.AUTO)
            .checkKeys(RollingUpdateSettings::checkSchedule);

    private static void checkSchedule(Values values) {
        if (values.find(METHOD) == Method.SCHEDULE && !values.has("cron") && !values.has("interval")) {
            values.mistake(
                    "cron", "missing (expected: " + CronSchedule.EXPECTED + ", or interval, with method: schedule)");
        }
        if (values.find(METHOD) == Method.IMMEDIATE && values.has("cron")) {
            values.mistake("cron", "given (expected: none with method: immediate)");
        }
    }

    /// Whether updates are scheduled every `interval`, because the method is `schedule` and there is no cron
    /// expression.
    public boolean isScheduledByInterval() {
        return method == Method.SCHEDULE && schedule == null;
    }

    /// When the schedule is due next, strictly after `moment`. Empty without a cron expression.
    public Optional<Instant> nextFiringAfter(Instant moment) {
        return schedule == null ? Optional.empty() : schedule.nextAfter(moment, timeZone);
    }

    /// Returns each setting's value by its key. Rollouts store the text of this map and compare it, so a new key must
    /// be in it only where it differs from its default, also once the key has lost its [Since].
    public Map<String, @Nullable Object> values() {
        return Since.stored(KEYS, this);
    }

    private static ZoneId parseTimeZone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException problem) {
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(text::equalsIgnoreCase)
                    .findFirst()
                    .map(ZoneId::of)
                    .orElseThrow(() -> new IllegalArgumentException("not a time zone", problem));
        }
    }

    public static boolean isVersion(String text) {
        return VERSION.matcher(text).matches();
    }

    private static String parseVersion(String text) {
        if (!isVersion(text)) {
            throw new IllegalArgumentException("not a version");
        }
        return text;
    }

    /// Reads the cron expression under `key`; null if it is missing or invalid. A mistake has the parser's own
    /// message, which names the exact problem.
    private static @Nullable CronSchedule readSchedule(Values values, String key) {
        return values.source().optional(key, CronSchedule.EXPECTED, text -> {
            try {
                return CronSchedule.parse(CronSchedule.expandNickname(text));
            } catch (IllegalArgumentException problem) {
                values.mistake(key, String.valueOf(problem.getMessage()));
                throw problem;
            }
        });
    }
}
