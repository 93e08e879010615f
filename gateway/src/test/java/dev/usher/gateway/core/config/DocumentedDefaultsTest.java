package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the defaults that `config/gateway.yaml` documents with those in the code.
class DocumentedDefaultsTest {

    private static final Pattern KEY = Pattern.compile("^( *)(- )?([a-z_]+):(?: (.*))?$");
    private static final Pattern DEFAULT = Pattern.compile("Default: (.+)\\.$");

    @TempDir
    Path folder = Path.of("");

    private List<String> lines = List.of();

    @BeforeEach
    void readReferenceFile() throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
        lines = Files.readAllLines(ReferenceConfigFiles.FOLDER.resolve("gateway.yaml"));
    }

    @Tag("full")
    @Test
    void everyDocumentedDefaultMatchesTheCode() {
        var checked = 0;
        for (var index = 1; index < lines.size(); index++) {
            var documented = DEFAULT.matcher(lines.get(index - 1));
            var key = KEY.matcher(lines.get(index));
            if (documented.find() && !documented.group(1).equals("none") && key.matches()) {
                var explicit = load(replaceValue(index, key, documented.group(1)));
                var omitted = load(replaceValue(index, key, ""));

                assertThat(omitted).as(lines.get(index)).isEqualTo(explicit);
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(30);
    }

    @Test
    void everyKeyHasACommentWhereItFirstAppears() {
        var undocumented = IntStream.range(0, lines.size())
                .filter(index -> KEY.matcher(lines.get(index)).matches())
                .filter(index -> !lines.get(index - 1).strip().startsWith("#"))
                .mapToObj(index -> lines.get(index).strip())
                .toList();

        assertThat(undocumented)
                .containsExactly(
                        "- match: {ingest: [otlp_http, remote_write]}", "target:", "cluster: eu-west", "service: http");
    }

    private List<String> replaceValue(int index, MatchResult key, String value) {
        var changed = new ArrayList<>(lines);
        changed.set(index, " ".repeat(key.end(1)) + (key.group(2) == null ? "" : "- ") + key.group(3) + ": " + value);
        return changed;
    }

    private GatewayConfiguration load(List<String> text) {
        return GatewayConfiguration.parse("gateway.yaml", String.join("\n", text), folder, name -> null)
                .value();
    }
}
