package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Needs root, to return to a higher priority.
@Tag("full")
class CompilerPriorityIT {

    @Test
    void onlyC2IsLoweredAndAWarmUpLeavesItSo(@TempDir Path folder) {
        var flags = List.of(
                "-XX:TieredStopAtLevel=4", "-XX:ActiveProcessorCount=64", "-XX:-UseDynamicNumberOfCompilerThreads");

        try (var process = JavaProcess.start(folder.resolve("log"), flags, Start.class)) {
            assertThat(process.exitCode(120)).as(process::output).isZero();
        }
    }

    /// Changes the priorities in the order of a gateway's start.
    static final class Start {
        private Start() {}

        public static void main(String[] arguments) throws IOException {
            int usual = ProcessThread.current().nice();
            int lowered = Math.min(19, usual + 10);
            assertThat(ProcessThread.all())
                    .filteredOn(ProcessThread::isOptimisingCompiler)
                    .hasSizeGreaterThan(1);

            CompilerPriority.lower();
            awaitNice(lowered, usual);

            // As the launcher does for a successor.
            System.setProperty("usher.nice", Integer.toString(usual));
            IdlePriority.run(
                    "renice 19 -p \"$@\"",
                    "sh",
                    ProcessThread.all().stream().map(ProcessThread::id).toList());
            awaitNice(19, 19);
            SuccessorPriority.restore();
            awaitNice(lowered, usual);

            try (var idle = IdlePriority.begin()) {
                assertThat(idle.isLowered()).isTrue();
            }
            awaitNice(lowered, usual);

            CompilerPriority.restore();
            awaitNice(usual, usual);
        }

        private static void awaitNice(int ofC2, int ofOthers) {
            Eventually.holds(
                    "C2 has the nice value " + ofC2,
                    Duration.ofSeconds(30),
                    () -> ProcessThread.all().stream()
                            .allMatch(thread -> thread.policy() == 0
                                    && thread.nice() == (thread.isOptimisingCompiler() ? ofC2 : ofOthers)));
        }
    }
}
