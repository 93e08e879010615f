package dev.usher.gateway.app.setup;

import dev.usher.foundation.configreader.TypedText;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags that place, size or turn off a listener's spool.
public final class SpoolFlags {
    public static final String EXPECTED = "off, or a folder and a size as --spool DIR --spool-size 10GiB";

    /// The file in the folder of `--spool` that a running gateway locks.
    public static final String LOCK = "usher.lock";

    private static final Pattern SETTING = Pattern.compile(
            "(?i)(.*[:,= ])?\\d[\\d.,]* ?([kmgt]i?b?|b|%|s|min|h|hours?|d|days?)|\\d+|true|false|on|off|yes|no|none");

    @Option(
            names = "--spool",
            paramLabel = "DIR",
            description = "With --protocol syslog, udp or flow: the folder that keeps messages while no Director takes"
                    + " them, or off to keep them only in memory. Default: data.")
    private @Nullable Path given;

    @Option(
            names = "--spool-size",
            paramLabel = "SIZE",
            description = "How much disk space the spool may take. Default: 1GiB.")
    private @Nullable String size;

    /// Whether a word was more likely meant as a size, a time or a switch than as a folder.
    private static boolean looksLikeSetting(Path word) {
        return SETTING.matcher(TypedText.strip(word.toString())).matches();
    }

    boolean hasSize() {
        return size != null;
    }

    boolean hasPlace() {
        return given != null;
    }

    /// Returns the folder of `--spool`; null without that flag, and with `--spool off`.
    @Nullable
    Path folder() {
        return isOff() ? null : given;
    }

    private boolean isOff() {
        return given != null
                && Boolean.FALSE.equals(TypedText.truthValue(given.toString()))
                && !Files.isDirectory(given);
    }

    /// Throws if the value of `--spool` looks like a size, a time or a switch instead of a folder. A folder
    /// that exists is accepted whatever its name, as it may hold messages.
    void check() {
        if (isOff() && size != null) {
            throw new IllegalArgumentException("--spool-size: " + size + " (expected: absent with --spool off)");
        }
        var folder = folder();
        if (folder != null && looksLikeSetting(folder) && !Files.isDirectory(folder)) {
            throw new IllegalArgumentException("--spool: " + folder + " (expected: " + EXPECTED
                    + "; if this is the folder's name, create it first)");
        }
    }

    List<String> notes() {
        var folder = folder();
        return folder != null && size == null && looksLikeSetting(folder)
                ? List.of("--spool " + folder + " names a folder; the spool holds 1GiB unless you give --spool-size")
                : List.of();
    }

    /// Returns the value of a listener's key `spool`.
    Object settings() {
        return isOff() ? "off" : JsonObject.of("size", Objects.requireNonNullElse(size, "1GiB"));
    }
}
