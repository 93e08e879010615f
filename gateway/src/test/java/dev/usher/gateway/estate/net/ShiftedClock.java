package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;

/// Changes the wall clock of single running processes by libfaketime. Their monotonic clocks are not
/// changed.
public final class ShiftedClock {

    private static final Path LIBRARY = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

    private static final Pattern LOG_TIME = Pattern.compile("(?m)^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d");
    private static final Duration REAL_TIME_TOLERANCE = Duration.ofMinutes(30);

    private final Path folder;

    /// @param folder for the files with the clock offsets
    public ShiftedClock(Path folder) {
        this.folder = folder.toAbsolutePath();
        if (!Files.exists(LIBRARY)) {
            throw new IllegalStateException(LIBRARY + " (expected: the package libfaketime)");
        }
    }

    /// Command prefix that starts a process whose clock can be changed later.
    public List<String> commandPrefix(String name) {
        setOffset(name, "+0");
        return List.of(
                "env",
                "LD_PRELOAD=" + LIBRARY,
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // A real step leaves the times of files alone. Java would reject its start-up cache if they changed.
                "NO_FAKE_STAT=1",
                // Without this, every timed wait of a JVM ends at once.
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_TIMESTAMP_FILE=" + file(name));
    }

    /// Sets the offset of a process's clock from the real time, as in `+3h`.
    public void setOffset(String name, String offset) {
        TestCertificates.write(file(name), offset + "\n");
    }

    /// Whether any log line has a time hours away from the real one, or, if `far` is false, close to it.
    static boolean logShowsTime(String log, boolean far) {
        var now = LocalDateTime.ofInstant(Instant.ofEpochMilli(Ticker.system().epochMillis()), ZoneId.systemDefault());
        return LOG_TIME.matcher(log)
                .results()
                .map(time -> LocalDateTime.parse(time.group()))
                .anyMatch(time -> Duration.between(time, now).abs().compareTo(REAL_TIME_TOLERANCE) > 0 == far);
    }

    private Path file(String name) {
        return folder.resolve(name + ".time");
    }
}
