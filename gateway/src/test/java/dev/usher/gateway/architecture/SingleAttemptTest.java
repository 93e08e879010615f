package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that one failed test fails the build. With two more attempts, a rollout that loses a request in one run of
/// three would pass 26 times in 27.
class SingleAttemptTest {

    private final Path project = SourceFileRules.projectDirectory();

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".ci/run",
                ".ci/soak",
                "pom.xml",
                "membership/pom.xml",
                "gateway/pom.xml",
                "benchmarks/pom.xml",
                "interop/pom.xml"
            })
    void mavenNeitherRepeatsNorIgnoresAFailedTest(String file) {
        assertThat(project.resolve(file))
                .content()
                .doesNotContain("rerunFailingTestsCount", "testFailureIgnore", "failure.ignore", "--fail-never");
    }

    @Test
    void ciRunsTheTestCommandOfTheReadmeOnce() throws IOException {
        var commands = Files.readAllLines(project.resolve(".ci/run")).stream()
                .map(String::strip)
                .filter(line -> !line.startsWith("#") && line.contains("mvn "));

        assertThat(commands).singleElement().asString().startsWith("mvn verify -Pfull ");
        assertThat(project.resolve("README.md")).content().contains("\nmvn verify");
    }
}
