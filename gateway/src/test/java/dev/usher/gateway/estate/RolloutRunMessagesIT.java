package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `usher rollout run` for pools that get syslog messages or datagrams.
@Tag("soak")
@Tag("rollouts")
class RolloutRunMessagesIT {

    @ParameterizedTest
    @ValueSource(strings = {"syslog", "udp"})
    void aPoolThatGetsMessagesIsReportedInMessages(String protocol, @TempDir Path folder) throws IOException {
        try (var pool = new MessagePool(protocol);
                var gateway = GatewayProcess.start(
                        folder,
                        new LocalPorts(),
                        "{ready_delay: 0s}",
                        "listeners: [%s]\nclusters: [%s]\n".formatted(pool.listenerYaml(), pool.clusterYaml()));
                var run = new ScriptedRolloutRun(gateway.awaitReady().commandEnvironment(), protocol + " --soak 0s")) {
            // Each batch goes to the Director that is not drained.
            run.awaitProgram();
            pool.send(30);
            run.endProgram(0);
            run.awaitProgram();
            pool.send(12);
            run.endProgram(0);

            assertThat(run.awaitExit(0))
                    .contains("DIRECTOR STEP STATE REQUESTS FAILED CUT MESSAGES\n")
                    .contains(protocol + "-1 done healthy 0 0 0 12\n", protocol + "-2 done healthy 0 0 0 30\n")
                    .contains("done; it got no messages during the soak, so check yourself that it passes data on\n")
                    .contains("Meanwhile the Directors got 42 messages.")
                    .doesNotContain("requests");
            assertAStepCountsMessages(gateway, pool, protocol);
        }
    }

    private static void assertAStepCountsMessages(GatewayProcess gateway, MessagePool pool, String name)
            throws IOException {
        try (var run =
                new ScriptedRolloutRun(gateway.commandEnvironment(), name + " --from " + name + "-2 --soak 2s")) {
            run.awaitProgram();
            run.endProgram(0);
            Eventually.holds("the step ends", ScriptedRolloutRun.LIMIT, () -> {
                pool.send(2);
                return run.output().contains("done;");
            });

            assertThat(run.awaitExit(0)).containsPattern("done; it got [1-9][\\d,]* messages?; failed attempts: 0\n");
        }
    }
}
