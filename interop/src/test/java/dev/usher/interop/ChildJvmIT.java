package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildJvmIT {

    @Test
    void aProgramWorksInTheFolderOfItsLog(@TempDir Path folder) throws IOException {
        try (var program = ChildJvm.ofCommand(folder.resolve("pwd.log"), List.of("pwd", "-P"), Map.of())) {
            Eventually.holds("the program ends", Duration.ofMinutes(2), () -> !program.alive());

            assertThat(program.output()).isEqualTo(folder.toRealPath() + "\n");
        }
    }
}
