package dev.usher.gateway.data.relay.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.testkit.SeededRuns;
import io.netty.buffer.Unpooled;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathRewriteTest {
    private static final PathPrefix PREFIX = Objects.requireNonNull(PathPrefix.parse("/insert/{tenant}/otlp"));
    private static final List<String> DOTS = List.of(
            ".", ".", ".", "%2e", "%2E", "%252e", "%25%32%65", "%25252e", "%u002e", "%c0%ae", "%e0%80%ae", "%ef%bc%8e");
    private static final List<String> SLASHES =
            List.of("/", "/", "/", "/", "//", "/./", "%2f", "%5c", "%252F", "%c0%af");
    private static final List<String> OTHERS =
            List.of("loki", "%6coki", "v1", "a", ";", ";x", "%00", "%20", "%09", "%3f", "%25");

    @Test
    void noSpellingThatPassesLeavesThePrefixAtAnyKindOfServer() {
        var passed = new int[2];
        SeededRuns.forAll(20_000, random -> {
            var path = randomPath(random);
            var head = head(path);
            int stripped = random.nextBoolean() ? 0 : head.lengthOfSegments("/loki/");
            if (stripped < 0 || head.pathMayLeavePrefix()) {
                passed[0] += stripped < 0 ? 0 : 1;
                return;
            }
            passed[1]++;
            var out = Unpooled.buffer();
            var rewrite = new PathRewrite(stripped, PREFIX, "42", ServiceQuery.NONE, "");
            head.rewrite = rewrite;
            head.writeTarget(out);
            var target = out.toString(StandardCharsets.ISO_8859_1);

            assertThat(target).isEqualTo(rewrite.apply(path) + "?q=/../..");
            for (int decodings = 0; decodings <= 3; decodings++) {
                assertThat(resolve(rewrite.apply(path), decodings)).as(path).startsWith("/insert/42/otlp/");
            }
        });

        assertThat(passed[0]).as("refused").isGreaterThan(500);
        assertThat(passed[1]).as("passed").isGreaterThan(5_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/v1/logs", "/a..b/..c/d..", "/logs-2026.12.28/_bulk", "/a%2Fb/100%25", "/./a/.", "/caf%C3%A9"})
    void ordinaryPathsPass(String path) {
        assertThat(head(path).pathMayLeavePrefix()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "/loki/v1/logs, /v1/logs", "//loki/v1, /v1", "/./%6coki//v1, //v1", "/%2e/loki/, /", "/loki, /",
        "/lokis/v1,", "/loki%2fv1,", "/loki;x/v1,", "/lok,", "/,"
    })
    void onlyWholeSegmentsAreStripped(String path, @Nullable String rest) {
        for (var prefix : List.of("/loki", "/loki/")) {
            int stripped = head(path).lengthOfSegments(prefix);

            assertThat(stripped < 0 ? null : new PathRewrite(stripped, null, "", ServiceQuery.NONE, "").apply(path))
                    .isEqualTo(rest);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "42, 42",
        "42:7, 42:7",
        "a.b_c-d, a.b_c-d",
        "..,",
        ".,",
        "a/b,",
        "a\\b,",
        "%2e,",
        "a b,",
        "a;b,",
        "a?b,",
        "a#,"
    })
    void anAttributeMustBeOnePlainSegment(String value, @Nullable String segment) {
        assertThat(PREFIX.segment(Map.of("tenant", value))).isEqualTo(segment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /api/v1/write                 | /      | /api/v1/write
            /api/v1/write/                | /in/   | /api/v1/write
            /api/v1/write                 | /in    | /api/v1/write
            /insert/{tenant}/api/v1/write | /      | /insert/42/api/v1/write
            /otlp/v1/logs                 | /      | /otlp/v1/logs
            /loki/api/v1/push             | /      | /loki/api/v1/push
            /api/v1/receive               | /      | /api/v1/receive
            /api/v2/write                 | /      | /api/v2/write
            /logs/_bulk                   | /      | /logs/_bulk
            /services/collector           | /      | /services/collector
            /services/collector           | /event | /services/collector/event
            /otlp                         | /      | /otlp/
            /rewrite                      | /      | /rewrite/
            /write/{tenant}               | /      | /write/42/
            """)
    void aLoneSlashIsNotAddedToAnIngestEndpoint(String written, String path, String expected) {
        var prefix = Objects.requireNonNull(PathPrefix.parse(written));
        var head = head(path);
        var rewrite = new PathRewrite(
                Math.max(0, head.lengthOfSegments("/in")),
                prefix,
                prefix.attribute() == null ? "" : "42",
                ServiceQuery.NONE,
                "");
        var out = Unpooled.buffer();

        head.rewrite = rewrite;
        head.writeTarget(out);

        assertThat(out.toString(StandardCharsets.ISO_8859_1)).isEqualTo(expected + "?q=/../..");
        assertThat(rewrite.apply(path)).isEqualTo(expected);
    }

    private static String randomPath(Random random) {
        var path = new StringBuilder(random.nextBoolean() ? "/loki/" : "/");
        for (int i = random.nextInt(9); i > 0; i--) {
            var kind = List.of(DOTS, DOTS, DOTS, SLASHES, SLASHES, OTHERS).get(random.nextInt(6));
            path.append(kind.get(random.nextInt(kind.size())));
        }
        return path.toString();
    }

    /// As the most careless server would: with every known leniency at once.
    private static String resolve(String path, int decodings) {
        var text = path;
        for (int i = 0; i < decodings; i++) {
            var lenient = text.replaceAll("%u002e|%c0%ae|%e0%80%ae", ".").replace("%c0%af", "/");
            text = URLDecoder.decode(lenient.replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
        }
        var segments = new ArrayList<String>();
        for (var segment : Normalizer.normalize(text, Normalizer.Form.NFKC).split("[/\\\\]", -1)) {
            var name = segment.replaceFirst("[;?\\x00].*", "").replaceAll("\\s", "");
            if (name.equals("..") && !segments.isEmpty()) {
                segments.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                segments.add(name);
            }
        }
        return "/" + String.join("/", segments) + "/";
    }

    private static HttpHead head(String path) {
        var bytes = HttpCharacters.bytes("POST " + path + "?q=/../.. HTTP/1.1\r\nHost: a\r\n\r\n");
        var head = new HttpHead(true);
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, 8192))
                .isEqualTo(bytes.length);
        return head;
    }
}
