package dev.usher.membership.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramLocatorTest {
    @ParameterizedTest
    @CsvSource({"./tell, work, false", "./tell, bin, true", "tell, bin, false", "tell, work, true"})
    void aProgramThatTheSystemFindsComesFirst(String name, String alsoIn, boolean besideFile, @TempDir Path root)
            throws IOException {
        for (var folder : List.of("etc", alsoIn)) {
            Files.createSymbolicLink(Files.createDirectory(root.resolve(folder)).resolve("tell"), Path.of("/bin/sh"));
        }
        var programs = new ProgramLocator(root.resolve("etc"), root.resolve("work"), root + "/none:" + root + "/bin");

        assertThat(programs.locate(List.of(name, "./tell")))
                .containsExactly(besideFile ? root + "/etc/" + name : name, "./tell");
    }
}
