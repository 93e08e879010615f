package dev.usher.benchmarks.micro;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MicroAllocationIT {

    /// The first compiler has no escape analysis, so every `new` is counted.
    @Test
    @Tag("soak")
    @Tag("benchmarks")
    void noBenchmarkNeedsEscapeAnalysisToKeepItsLimit() throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@../gateway/bin/jvm.options",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                AllocationCounter.class.getName()));
        command.addAll(benchmarkClasses());

        var counter = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = counter.inputReader().lines().toList();

        assertThat(counter.waitFor()).as("%s", output).isZero();
        assertThat(output)
                .filteredOn(line -> line.contains("Benchmark.usher"))
                .anyMatch(line -> line.startsWith("TokenBenchmark.usherMiss="))
                .allSatisfy(line -> {
                    var nameAndBytes = line.split("=", 2);
                    assertThat(Integer.parseInt(nameAndBytes[1]))
                            .isLessThanOrEqualTo(Micro.allowedBytes(nameAndBytes[0]));
                });
    }

    private static List<String> benchmarkClasses() throws IOException {
        try (var files = Files.list(Path.of("src/main/java/dev/usher/benchmarks/micro"))) {
            return files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> name.endsWith("Benchmark"))
                    .toList();
        }
    }
}
