package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills a writing process with SIGKILL, many times; the store must then contain all acknowledged rows.
class KilledWriterIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder = Path.of("");

    @Test
    @Tag("soak")
    void acknowledgedWritesSurviveTwentyKills() throws Exception {
        killAndCheck(20);
    }

    @Test
    void noNativeLibraryIsLeftInTheFolder() throws Exception {
        killAndCheck(1);

        try (var files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .allMatch(name -> name.startsWith("usher.db") || name.equals("log"));
        }
    }

    private void killAndCheck(int times) throws Exception {
        var random = new Random(times);
        var file = folder.resolve("usher.db");
        var log = Files.createFile(folder.resolve("log"));
        for (int i = 0; i < times; i++) {
            int before = acknowledged(log).size();
            int target = before + 1 + random.nextInt(60);
            try (var writer = JavaProcess.start(
                    log, JavaProcess.SMALL_JVM_FLAGS, StoreWriterProcess.class, file.toString(), "r" + i)) {
                Eventually.holds(
                        "some writes are acknowledged",
                        LIMIT,
                        () -> acknowledged(log).size() >= target);
                writer.kill();
            }

            check(file, acknowledged(log));
        }
        assertThat(Files.readString(log)).doesNotContain("did not write");
    }

    private static Set<String> acknowledged(Path log) {
        try (var lines = Files.lines(log)) {
            return lines.filter(line -> line.startsWith("wrote r") && line.contains("-"))
                    .map(line -> line.substring("wrote ".length()))
                    .collect(Collectors.toSet());
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    private static void check(Path file, Set<String> acknowledged) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement();
                var result = statement.executeQuery("pragma integrity_check")) {
            assertThat(result.next()).isTrue();
            assertThat(result.getString(1)).isEqualTo("ok");
        }
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(file), Ticker.system())) {
            var names = StoreTestCase.get(store.read(ReadTransaction::directors)).stream()
                    .map(row -> row.name().value())
                    .collect(Collectors.toSet());
            assertThat(names).containsAll(acknowledged);
            assertThat(store.changeCounters().directors()).isEqualTo(names.size());
            assertThat(loggedDirectors(store)).isEqualTo(names);
        }
    }

    /// Returns the names of all Directors in the activity log.
    private static Set<String> loggedDirectors(SqlStore store) {
        var found = new HashSet<String>();
        long beforeId = Long.MAX_VALUE;
        while (true) {
            var query = new ActivityLogEntry.Query(Set.of("Director"), "", "", "", 0, Long.MAX_VALUE, beforeId, 500);
            var page = StoreTestCase.get(store.read(records -> records.activity(query)));
            page.entries().forEach(saved -> found.add(saved.entry().object()));
            var next = page.nextBeforeId();
            if (next == null) {
                return found;
            }
            beforeId = next;
        }
    }
}
