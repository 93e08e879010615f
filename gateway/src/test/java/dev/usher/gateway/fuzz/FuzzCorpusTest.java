package dev.usher.gateway.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Replays the inputs that `bin/fuzz` has kept for each fuzz target of this package.
@Tag("full")
class FuzzCorpusTest {
    static List<String> targets() throws IOException {
        try (var files = Files.list(Path.of("src/test/java/dev/usher/gateway/fuzz"))) {
            return files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> name.endsWith("Fuzz"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("targets")
    void noInputOfTheCorpusBreaksItsTarget(String target) throws IOException, ReflectiveOperationException {
        var method =
                Class.forName(getClass().getPackageName() + "." + target).getMethod("fuzzerTestOneInput", byte[].class);
        var lines = Files.readAllLines(Path.of("src/test/resources/fuzz", target, "corpus.txt"));

        assertThat(lines).isNotEmpty();
        for (var line : lines) {
            Object input = Base64.getDecoder().decode(line);
            assertThatCode(() -> method.invoke(null, input)).as(line).doesNotThrowAnyException();
        }
    }
}
