package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that each rule in `docs/develop/rules.md` names existing tests.
class RulesDocumentTest {

    private static final Pattern METHOD = Pattern.compile("`(\\w+(?:Test|IT))\\.(\\w+)`");

    private final List<Path> sources = SourceFileRules.sources(SourceFileRules.projectDirectory());

    @Test
    void eachRuleNamesATest() throws IOException {
        var rows =
                lines().stream().filter(line -> line.startsWith("| ")).skip(2).toList();

        assertThat(rows).hasSizeGreaterThan(50);
        for (var row : rows) {
            var cells = row.split("\\|", -1);
            assertThat(cells).as(row).hasSize(4);
            assertThat(cells[2]).as(row).containsPattern(METHOD);
        }
    }

    @Test
    void eachNamedTestExists() throws IOException {
        for (var line : lines()) {
            var method = METHOD.matcher(line);
            while (method.find()) {
                assertThat(testExists(method.group(1), method.group(2)))
                        .as(line)
                        .isTrue();
            }
        }
    }

    @Test
    void missingTestsAreFound() throws IOException {
        assertThat(testExists("ClusterEditorTest", "isMissing")).isFalse();
        assertThat(testExists("NoTest", "isMissing")).isFalse();
    }

    private boolean testExists(String type, String method) throws IOException {
        for (var source : sources) {
            if (source.getFileName().toString().equals(type + ".java")
                    && Files.readString(source).contains("void " + method + "(")) {
                return true;
            }
        }
        return false;
    }

    private static List<String> lines() throws IOException {
        return Files.readAllLines(SourceFileRules.projectDirectory().resolve("docs/develop/rules.md"));
    }
}
