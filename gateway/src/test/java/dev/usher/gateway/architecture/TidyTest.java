package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks all source files against [SourceFileRules] and [PortRules], and the former with short examples.
class TidyTest {

    private static final Path MAIN_FILE = Path.of("gateway/src/main/java/x/Route.java");
    private static final Path TEST_FILE = Path.of("gateway/src/test/java/x/RouteTest.java");

    private static final List<Path> SOURCES = SourceFileRules.sources(SourceFileRules.projectDirectory());

    @Test
    void everySourceFileFollowsTheRules() throws IOException {
        var violations = new ArrayList<String>();
        for (var file : SOURCES) {
            violations.addAll(SourceFileRules.violations(file, Files.readAllLines(file)));
        }

        assertThat(violations).isEmpty();
    }

    @Test
    void noTestChoosesAPortAndBindsItLater() throws IOException {
        var violations = new ArrayList<String>();
        for (var file : SOURCES) {
            violations.addAll(PortRules.violations(file, Files.readString(file)));
        }

        assertThat(violations).isEmpty();
    }

    @Test
    void everyClassNameIsUnique() {
        assertThat(SourceFileRules.duplicateClassNames(SOURCES)).isEmpty();
    }

    @Test
    void oneClassNameInTwoPackagesIsAViolation() {
        var duplicate = Path.of("membership/src/main/java/y/Route.java");

        assertThat(SourceFileRules.duplicateClassNames(List.of(MAIN_FILE, TEST_FILE, duplicate)))
                .containsExactly(List.of(MAIN_FILE, duplicate) + ": same class name (expected: unique in the project)");
    }

    @Test
    void everyPackageHasAPackageInfo() {
        assertThat(SourceFileRules.packagesWithoutInfo(SOURCES)).isEmpty();
    }

    @Test
    void allModulesAreChecked() {
        assertThat(SOURCES).hasSizeGreaterThan(100);
        assertThat(SOURCES).anyMatch(file -> file.endsWith("foundation/time/Ticker.java"));
        assertThat(SOURCES).anyMatch(file -> file.endsWith("gateway/architecture/TidyTest.java"));
    }

    @Test
    void longFilesAndLongLinesAreViolations() {
        assertThat(SourceFileRules.violations(MAIN_FILE, Collections.nCopies(450, "x".repeat(120))))
                .isEmpty();
        assertThat(SourceFileRules.violations(MAIN_FILE, Collections.nCopies(451, "x(); // A remark.")))
                .containsExactly(MAIN_FILE + ": 451 lines of code (expected: at most 450)");
        assertThat(SourceFileRules.violations(MAIN_FILE, List.of("", "x".repeat(121))))
                .containsExactly(MAIN_FILE + ":2: longer than 120 columns");
    }

    @Test
    void theRefusalPolicyHasALimitOfItsOwn() {
        var file = Path.of("gateway/src/main/java/dev/usher/gateway/data/delivery/otlp/RefusalPolicy.java");

        assertThat(SourceFileRules.violations(file, Collections.nCopies(693, "x();")))
                .containsExactly(file + ": 693 lines of code (expected: at most 692)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "    /// A comment.", "    // A comment.", "import java.util.List;"})
    void commentsBlankLinesAndImportsDoNotMakeAFileLong(String line) {
        var lines = new ArrayList<>(Collections.nCopies(450, "x();"));
        lines.addAll(Collections.nCopies(1000, line));

        assertThat(SourceFileRules.violations(MAIN_FILE, lines)).isEmpty();
    }

    @Test
    void linesWithOnlyAStringMayBeLong() {
        var quotes = "\"\"\"";
        var text = "x".repeat(121);

        assertThat(SourceFileRules.violations(MAIN_FILE, List.of("    \"" + text + "\",", "    + \"" + text + "\";")))
                .isEmpty();
        assertThat(SourceFileRules.violations(MAIN_FILE, List.of("a(" + quotes, text, quotes + ");", text)))
                .containsExactly(MAIN_FILE + ":4: longer than 120 columns");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// TO-DO: later",
                "/// FIX-ME",
                "    Thread-.sleep(10);",
                "    TimeUnit.SECONDS-.sleep(1);",
                "    pause = Thread-::sleep;",
                "@Dis-abled",
                "    @Dis-abledOnOs(LINUX)",
                "    assume-True(linux);",
                "final class Route-Manager {",
                "public record Route-Utils(int a) {}",
                "sealed interface Route-Base permits A {}",
            })
    void forbiddenCodeIsFound(String line) {
        assertThat(SourceFileRules.violations(TEST_FILE, List.of(line.replace("-", ""))))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// Waits without Thread-.sleep, on a future.",
                "    foo(); // not assume-True(x)",
                "final class Basement {}",
                "interface Commons {}",
                "    @Test",
                "    var managers = 1;",
            })
    void allowedCodeIsAccepted(String line) {
        assertThat(SourceFileRules.violations(TEST_FILE, List.of(line.replace("-", ""))))
                .isEmpty();
    }

    @Test
    void aTestThatMavenDoesNotRunIsAViolation() {
        assertThat(SourceFileRules.violations(Path.of("gateway/src/test/java/x/RouteTests.java"), List.of("    @Test")))
                .hasSize(1);
    }

    @Test
    void onlyTestsMustNotSleep() {
        assertThat(SourceFileRules.violations(MAIN_FILE, List.of("Thread-.sleep(1);".replace("-", ""))))
                .isEmpty();
    }

    @Test
    void aPackageWithoutPackageInfoIsAViolation() {
        var packageInfo = MAIN_FILE.resolveSibling("package-info.java");

        assertThat(SourceFileRules.packagesWithoutInfo(List.of(MAIN_FILE, TEST_FILE)))
                .containsExactly(MAIN_FILE.getParent() + ": no package-info.java");
        assertThat(SourceFileRules.packagesWithoutInfo(List.of(MAIN_FILE, TEST_FILE, packageInfo)))
                .isEmpty();
    }
}
