package dev.usher.gateway.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaseImageTest {
    private static final Path DOCKER = Path.of("..", "docker");

    /// Docker's legacy builder builds every stage, also one that no other needs.
    @Test
    void theImageNeedsNoOtherImageThanItsBase() throws IOException {
        assertThat(imagesOf("Dockerfile")).containsOnly("$BASE", "scratch");
    }

    @Test
    void theBuildAndItsChecksUseTheImageThatDependabotWatches() throws IOException {
        var watched = imagesOf("watched.Dockerfile").getFirst();

        assertThat(Files.readAllLines(DOCKER.resolve("Dockerfile"))).contains("ARG BASE=" + watched);
        assertThat(Files.readAllLines(DOCKER.resolve("checks/environment"))).contains("base=" + watched);
    }

    private static List<String> imagesOf(String file) throws IOException {
        return Files.readAllLines(DOCKER.resolve(file)).stream()
                .filter(line -> line.startsWith("FROM "))
                .map(line -> line.split(" ", 3)[1])
                .toList();
    }
}
