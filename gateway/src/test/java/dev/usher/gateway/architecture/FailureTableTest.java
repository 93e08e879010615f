package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that each row of the failure table in `docs/develop/failure-table.md` names an existing test.
class FailureTableTest {

    private static final Pattern METHOD = Pattern.compile("`(\\w+)\\.(\\w+)`");
    private static final Pattern SCENARIO = Pattern.compile("\"([^\"]+)\"");
    private static final int CELL_COUNT = 8;
    private static final int TEST_CELL = 6;

    private final List<Path> sources = SourceFileRules.sources(SourceFileRules.projectDirectory());

    @Test
    void eachRowNamesAnExistingTest() throws IOException {
        var rows = rows();

        assertThat(rows).hasSizeGreaterThan(20);
        for (var row : rows) {
            assertThat(testExists(row)).as(row).isTrue();
        }
    }

    @Test
    void missingTestsAreFound() throws IOException {
        assertThat(testExists("| a | b | c | d | e | \"an unknown scenario\" |"))
                .isFalse();
        assertThat(testExists("| a | b | c | d | e | `DuplicateSidecarIT.isMissing` |"))
                .isFalse();
        assertThat(testExists("| a | b | c | d | e | nothing |")).isFalse();
    }

    private boolean testExists(String row) throws IOException {
        var cells = row.split("\\|", -1);
        assertThat(cells).as(row).hasSize(CELL_COUNT);
        var method = METHOD.matcher(cells[TEST_CELL]);
        if (method.find()) {
            return source(method.group(1)).contains("void " + method.group(2) + "(");
        }
        var scenario = SCENARIO.matcher(cells[TEST_CELL]);
        return scenario.find() && source("FailureScenarios").contains("\"" + scenario.group(1) + "\"");
    }

    private String source(String type) throws IOException {
        var file = sources.stream()
                .filter(source -> source.getFileName().toString().equals(type + ".java"))
                .findFirst();
        return file.isPresent() ? Files.readString(file.get()) : "";
    }

    private static List<String> rows() throws IOException {
        var lines = Files.readAllLines(SourceFileRules.projectDirectory().resolve("docs/develop/failure-table.md"));
        int first = lines.indexOf("## Directors, sidecars and the network");
        return lines.subList(first + 1, lines.size()).stream()
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| "))
                .skip(2)
                .toList();
    }
}
