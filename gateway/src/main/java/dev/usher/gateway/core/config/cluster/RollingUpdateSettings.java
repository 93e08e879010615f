package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.ValueOrReportedMistake;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Target version, schedule and timeouts of a cluster's rolling updates.
///
/// @param version the version that all Directors should run
/// @param schedule null without a cron expression
/// @param interval without `schedule`, how often the Directors' versions are compared with `version` again
/// @param timeZone of `schedule`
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

    private static final ZoneId DEFAULT_TIME_ZONE = ZoneId.of("UTC");
    private static final Duration INTERVAL_MIN = Duration.ofSeconds(30);

    static RollingUpdateSettings read(ConfigSection section) {
        var mode = section.choice("mode", Mode.class);
        var method = section.choice("method", Method.class);
        var version = readVersion(section);
        var schedule = section.optional("cron", CronSchedule.EXPECTED, text -> parseSchedule(section, text));
        var interval = section.duration("interval", INTERVAL_MIN, INTERVAL_MIN, Duration.ofDays(1));
        var timeZone = section.value(
                "time_zone",
                "a time zone such as UTC or Europe/Berlin",
                RollingUpdateSettings::parseTimeZone,
                DEFAULT_TIME_ZONE);
        var options = RolloutOptions.read(section, RolloutOptions.DEFAULTS);
        if (method.orNull() == Method.SCHEDULE && !section.hasValue("cron") && !section.hasValue("interval")) {
            section.addMistake(
                    "cron", "missing (expected: " + CronSchedule.EXPECTED + ", or interval, with method: schedule)");
        }
        if (method.orNull() == Method.IMMEDIATE && section.hasValue("cron")) {
            section.addMistake("cron", "given (expected: none with method: immediate)");
        }
        section.rejectUnknownKeys();
        mode.get();
        return new RollingUpdateSettings(method.get(), version.get(), schedule, interval, timeZone, options);
    }

    static ValueOrReportedMistake<String> readVersion(ConfigSection section) {
        return section.value("version", VERSION_EXPECTED, RollingUpdateSettings::parseVersion);
    }

    /// Whether it is due every `interval`, for lack of a cron expression.
    public boolean isScheduledByInterval() {
        return method == Method.SCHEDULE && schedule == null;
    }

    /// When the schedule is due next, strictly after `moment`. Empty without a cron expression.
    public Optional<Instant> nextFiringAfter(Instant moment) {
        return schedule == null ? Optional.empty() : schedule.nextAfter(moment, timeZone);
    }

    /// Each value by its key, as [ClusterPolicies#sections] returns them.
    public Map<String, Object> values() {
        var values = new LinkedHashMap<String, Object>();
        values.put("mode", "auto");
        values.put("method", ClusterPolicies.lowerCaseName(method));
        values.put("version", version);
        if (schedule != null) {
            values.put("cron", schedule.toString());
        }
        values.put("interval", DurationAndSizeFormat.format(interval));
        values.put("time_zone", timeZone.getId());
        values.putAll(options.values());
        return values;
    }

    /// Without the keys that the first release does not know, where they have their defaults.
    Map<String, Object> storedValues() {
        var values = values();
        values.remove("time_zone", DEFAULT_TIME_ZONE.getId());
        values.remove("canary", RolloutOptions.DEFAULTS.canary());
        values.remove("allow_version_skip", RolloutOptions.DEFAULTS.allowVersionSkip());
        return values;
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

    /// Reports the parser's own message, which names the exact problem.
    private static CronSchedule parseSchedule(ConfigSection section, String text) {
        try {
            return CronSchedule.parse(CronSchedule.expandNickname(text));
        } catch (IllegalArgumentException problem) {
            section.addMistake("cron", String.valueOf(problem.getMessage()));
            throw problem;
        }
    }
}
