package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.delivery.queue.LineEnds;
import dev.usher.gateway.testkit.JavaProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the optimising compiler (C2) makes of a hot loop with the launcher's flags.
@Tag("full")
class CompilerFlagsIT {

    /// While C2 has a long queue, as in a start under traffic, Java profiles loops but not the methods that they call.
    @Test
    void aLoopInlinesSmallMethodsThatHaveNoProfile(@TempDir Path folder) {
        var flags = new ArrayList<>(
                List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:TieredStopAtLevel=4", "-XX:-BackgroundCompilation"));
        flags.addAll(compilerFlags(folder));
        flags.add("-XX:CompileCommand=CompileThresholdScaling,java.nio.DirectByteBuffer::*,100000.0");
        flags.add("-XX:CompileCommand=PrintInlining," + LineEnds.class.getName() + "::find");

        try (var process = JavaProcess.start(folder.resolve("log"), flags, Search.class)) {
            assertThat(process.exitCode(120)).as(process::output).isZero();
            assertThat(process.output().lines())
                    .filteredOn(line -> line.matches(".*@ .*DirectByteBuffer::(ix|getLong) .*"))
                    .hasSizeGreaterThanOrEqualTo(3)
                    .noneMatch(line -> line.contains("failed to inline"));
        }
    }

    private static List<String> compilerFlags(Path folder) {
        var script = "source bin/jvm-flags.bash && compiler_flags && printf '%s\\n' \"${flags[@]}\"";
        try (var shell = JavaProcess.startCommand(folder.resolve("flags"), List.of("bash", "-c", script))) {
            assertThat(shell.exitCode(30)).as(shell::output).isZero();
            return shell.output().lines().toList();
        }
    }

    /// Searches a buffer until C2 has compiled the search.
    static final class Search {
        private Search() {}

        public static void main(String[] arguments) {
            var bytes = ByteBuffer.allocateDirect(256);
            for (int round = 0; round < 30_000; round++) {
                if (LineEnds.find(bytes, 0, '\r') != bytes.limit()) {
                    throw new AssertionError("found a line end among zeros");
                }
            }
        }
    }
}
