package dev.usher.gateway.fuzz;

import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceList;
import dev.usher.gateway.core.net.SourceListReader;
import dev.usher.gateway.core.net.TypedIpRange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Jazzer target: a text is refused with its line, or gives sources that released gateways read alike and that give the
/// same list when they are written one on each line. A text that is one source keeps its meaning.
public final class SourceListFuzz {
    private static final int SOURCES_MAX = 100;

    private SourceListFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) throws IOException {
        var single = asOneSource(new String(data, StandardCharsets.UTF_8));
        SourceList list;
        try {
            list = SourceListReader.read(SourceListReader.decode(new ByteArrayInputStream(data)), SOURCES_MAX);
        } catch (IllegalArgumentException mistake) {
            check(String.valueOf(mistake.getMessage()).matches("(?s)line [1-9]\\d*: .*expected.*"), "no clear message");
            check(single == null, "a source is refused");
            return;
        }
        check(single == null || list.equals(List.of(single)), "a source has another meaning");
        var lookup = IpAllowList.of(list);
        for (var source : list) {
            check(IpRange.parse(source.text()).equals(source), "not in the clean form");
            check(lookup.contains(source.first()), "not found");
        }
        var written = list.stream().map(IpRange::text).collect(Collectors.joining("\n"));
        check(SourceListReader.read(written, SOURCES_MAX).equals(list), "changed by writing");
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
