package dev.usher.gateway.upgrade;

import dev.usher.gateway.testkit.Release;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Replays the spools that each release has written: syslog by TCP in two queues and by UDP, and flows with templates.
class ReleasedSpoolsIT {

    @ParameterizedTest
    @EnumSource(from = "V0_2_0")
    void everyMessageIsReplayedOnceAndInOrder(Release release, @TempDir Path folder) throws Exception {
        try (var spools = new RecordedSpools(release, folder)) {
            spools.start(null);
            spools.awaitSpooled(RecordedSpools.MESSAGES);

            spools.startDirector();

            spools.assertAllArrives("", List.of());
        }
    }
}
