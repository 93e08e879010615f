package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class StateFileKillIT {

    private static final int ROUNDS = 8;

    @TempDir
    private Path folder;

    @Test
    void aStateReportedAsWrittenSurvivesAKill() throws Exception {
        for (long seed = 0; seed < ROUNDS; seed++) {
            var reportedEpoch = writeAndKill(1 + new Random(seed).nextInt(60));

            var state = new SidecarStateFile(folder).read();

            assertThat(state.getPreviousStateLost()).as("seed " + seed).isFalse();
            assertThat(state.getEpoch()).as("seed " + seed).isGreaterThanOrEqualTo(reportedEpoch);
            assertThat(state.getEstate()).hasSize((int) (state.getEpoch() % 5_000));
        }
    }

    /// Starts a [StateWriterProcess] and kills it some time after it reported `writes` states.
    ///
    /// @return the last epoch that it reported as written
    private long writeAndKill(int writes) throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process = new ProcessBuilder(List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StateWriterProcess.class.getName(),
                        folder.toString()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var lines = process.inputReader()) {
            var reportedEpoch = 0L;
            for (int n = 0; n < writes; n++) {
                reportedEpoch = Long.parseLong(lines.readLine());
            }
            // By its handle: `Process.destroyForcibly` would close the output that is still to be read.
            process.toHandle().destroyForcibly();
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                reportedEpoch = line.matches("[0-9]+") ? Math.max(reportedEpoch, Long.parseLong(line)) : reportedEpoch;
            }
            return reportedEpoch;
        } finally {
            process.destroyForcibly();
        }
    }
}
