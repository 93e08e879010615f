package dev.usher.gateway.control.api.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.TestPostgresql;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Random;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends random calls to the management API and kills its process at random: no rule is ever broken, and
/// each change is in the activity log exactly once. A failure shows the seed and the number of the call.
@Order(1)
class RandomApiCallsIT {

    private static final Logger LOG = System.getLogger(RandomApiCallsIT.class.getName());
    private static final String SQLITE = "{url: \"sqlite:usher.db\"}";
    private static final int CALLS = 100;
    private static final int LONG_RUN_CALLS = Integer.getInteger("api.calls", 1_500);

    @TempDir
    private Path folder = Path.of("");

    @Test
    @Tag("soak")
    void noRuleIsBrokenOnSqlite() throws Exception {
        run(SQLITE, 1, LONG_RUN_CALLS / 3);
    }

    @Test
    @Tag("soak")
    void noRuleIsBrokenInALongRunWithARandomSeed() throws Exception {
        run(SQLITE, new SecureRandom().nextLong(), LONG_RUN_CALLS);
    }

    @Test
    @Tag("soak")
    void noRuleIsBrokenOnPostgresql() throws Exception {
        runOnPostgresql(CALLS);
    }

    @Test
    @Tag("soak")
    void noRuleIsBrokenInALongRunOnPostgresql() throws Exception {
        runOnPostgresql(LONG_RUN_CALLS / 3);
    }

    private void runOnPostgresql(int calls) throws Exception {
        try (var database = TestPostgresql.start()) {
            run(StoreConfigurations.postgresql(database.createDatabase()), 2, calls);
        }
    }

    private void run(String store, long seed, int calls) throws Exception {
        try (var server = new KillableApiServer(folder, store)) {
            var result = new RandomApiCalls(server, new Random(seed)).run(calls, "seed " + seed);

            LOG.log(Level.INFO, "{0}", result);
            assertThat(result.succeeded()).isBetween(calls / 6, calls * 9 / 10);
            assertThat(result.logEntries()).isGreaterThan(calls / 8);
        }
    }
}
