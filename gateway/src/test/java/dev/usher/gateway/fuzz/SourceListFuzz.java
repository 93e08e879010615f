package dev.usher.gateway.fuzz;

import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceList;
import dev.usher.gateway.core.net.SourceListReader;
import dev.usher.gateway.core.net.SourceReading;
import dev.usher.gateway.core.net.TypedIpRange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Jazzer target: a text is refused with its line, or gives sources that released gateways read alike and that give the
/// same list when they are written one on each line. A text that is one source keeps its meaning. The notes
/// are few, and each warning has its line.
public final class SourceListFuzz {
    private static final int SOURCES_MAX = 100;
    private static final int MESSAGES_MAX = 15;

    private SourceListFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) throws IOException {
        var single = asOneSource(new String(data, StandardCharsets.UTF_8));
        SourceReading reading;
        try {
            reading = read(data, false);
        } catch (IllegalArgumentException mistake) {
            check(String.valueOf(mistake.getMessage()).matches("(?s)line [1-9]\\d*: .*expected.*"), "no clear message");
            check(single == null, "a source is refused");
            return;
        } catch (IOException _) {
            // The decoder refuses an XML document that declares an unknown encoding.
            check(single == null, "a source is unreadable");
            return;
        }
        var list = reading.sources();
        checkMessages(reading);
        checkAsAllowList(data, list);
        check(single == null || list.equals(List.of(single)), "a source has another meaning");
        var lookup = IpAllowList.of(list);
        for (var source : list) {
            check(IpRange.parse(source.text()).equals(source), "not in the clean form");
            check(lookup.contains(source.first()), "not found");
        }
        var written = list.stream().map(IpRange::text).collect(Collectors.joining("\n"));
        var again = SourceListReader.read(written, Integer.MAX_VALUE, true);
        check(again.sources().equals(list), "changed by writing");
    }

    private static SourceReading read(byte[] data, boolean allowList) throws IOException {
        return SourceListReader.read(TextDecoder.decode(new ByteArrayInputStream(data)), SOURCES_MAX, allowList);
    }

    private static void checkMessages(SourceReading reading) {
        var problems = reading.notes().warnings();
        check(problems.size() + reading.notes().notes().size() <= MESSAGES_MAX, "too many messages");
        problems.forEach(problem -> check(problem.matches("(?s)lines? [1-9].*"), "a message without its line"));
        Stream.concat(problems.stream(), reading.notes().notes().stream())
                .forEach(message -> check(message.chars().noneMatch(Character::isISOControl), "a control character"));
    }

    /// An allow-list is the same list, unless it is refused for a column of denials.
    private static void checkAsAllowList(byte[] data, SourceList denyList) throws IOException {
        try {
            check(read(data, true).sources().equals(denyList), "an allow-list differs");
        } catch (IllegalArgumentException mistake) {
            check(String.valueOf(mistake.getMessage()).contains("has denied addresses"), "an allow-list is refused");
        }
    }

    /// Null also with a tab, which separates cells.
    private static @Nullable IpRange asOneSource(String text) {
        try {
            return text.contains("\t") ? null : TypedIpRange.parse(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static void check(boolean condition, String problem) {
        if (!condition) {
            throw new AssertionError(problem);
        }
    }
}
