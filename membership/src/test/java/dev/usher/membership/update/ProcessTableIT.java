package dev.usher.membership.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProcessTableIT {

    /// Its parent reaps it at any point of a look at `/proc`, so many rounds are needed to meet each.
    @Test
    void aProcessThatHasEndedNeverRunsAgain() throws IOException {
        for (int round = 0; round < 200; round++) {
            var child = new ProcessBuilder("true").start();
            boolean ended = false;
            while (child.isAlive()) {
                boolean running = ProcessTable.isRunning(child.toHandle());
                assertThat(ended && running).as("runs again in round %d", round).isFalse();
                ended = !running;
            }
        }
    }
}
