package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.created;
import static dev.usher.gateway.control.store.sql.SampleRows.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fills the disk below the store: a small file system, which only root can mount.
@Tag("full")
class StoreOnFullDiskIT {

    private static final int WRITES_MAX = 20_000;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void mount() throws Exception {
        run("mount", "-t", "tmpfs", "-o", "size=4m,mode=700", "tmpfs", folder.toString());
    }

    /// Lazily, because the driver may still use its native library from there.
    @AfterEach
    void unmount() throws Exception {
        run("umount", "--lazy", folder.toString());
    }

    @Test
    void aFullDiskIsReportedUntilThereIsSpaceAgain() throws Exception {
        var ballast = Files.write(folder.resolve("ballast"), new byte[512 * 1024]);
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system())) {
            var written = new ArrayList<String>();

            var problem = fill(store, written);

            assertThat(problem.reason()).isEqualTo(StoreUnavailableException.Reason.STORE_FULL);
            assertThat(problem).hasMessageContaining("sqlite:").hasMessageContaining("full");
            assertThat(names(store)).containsExactlyInAnyOrderElementsOf(written);
            assertThat(isUp(store)).isFalse();

            Files.delete(ballast);
            write(store, "afterwards");
            written.add("afterwards");
            assertThat(names(store)).containsExactlyInAnyOrderElementsOf(written);
            assertThat(store.changeCounters().directors()).isEqualTo(written.size());
            Eventually.holds("the outage ends", StoreTestCase.LIMIT, () -> isUp(store));

            Files.write(ballast, new byte[(int) folder.toFile().getUsableSpace()]);
            Eventually.holds("an idle store notices", StoreTestCase.LIMIT, () -> !isUp(store));
            Files.delete(ballast);
            Eventually.holds("an idle store recovers", StoreTestCase.LIMIT, () -> isUp(store));
        }
    }

    private static boolean isUp(SqlStore store) {
        return new StoreCopyCache(store, Ticker.system()).storeStatus().reachable();
    }

    /// Needs a new process, as this one may have loaded the library already.
    @Test
    void aProcessThatCannotUnpackTheLibraryNamesTheFullDisk(@TempDir Path logs) throws Exception {
        Files.write(folder.resolve("ballast"), new byte[4000 * 1024]);
        var log = logs.resolve("output");

        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LibraryLoadingProcess.class.getName(),
                        folder.toString())
                .redirectError(log.toFile())
                .start();

        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(log).content().contains("the disk is full; unpacking needs 2 MiB in " + folder);
    }

    static final class LibraryLoadingProcess {
        private LibraryLoadingProcess() {}

        public static void main(String[] arguments) throws Exception {
            SqliteLibraryLoader.load(Path.of(arguments[0]));
        }
    }

    private static StoreUnavailableException fill(SqlStore store, List<String> written) {
        for (int i = 0; i < WRITES_MAX; i++) {
            try {
                write(store, "d" + i);
                written.add("d" + i);
            } catch (StoreUnavailableException full) {
                return full;
            }
        }
        throw new AssertionError("the disk is not full after " + WRITES_MAX + " Directors");
    }

    private static void write(SqlStore store, String name) {
        StoreTestCase.get(store.change(changes -> {
            changes.put(director(name));
            changes.logActivity(created(name));
            return 0;
        }));
    }

    private static List<String> names(SqlStore store) {
        return StoreTestCase.get(store.read(ReadTransaction::directors)).stream()
                .map(row -> row.name().value())
                .toList();
    }

    private static void run(String... command) throws Exception {
        var process = new ProcessBuilder(List.of(command)).inheritIO().start();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(String.join(" ", command)).isZero();
    }
}
