package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.interop.SyslogComparison.Row;
import dev.usher.interop.SyslogComparison.Situation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares Usher with HAProxy in front of syslog collectors that are idle, busy, restarted and killed, and prints
/// the table of missing and repeated messages. All rows run at once, through one gateway with its default times.
@Tag("soak")
@Tag("peers")
class SyslogComparisonIT {
    private final List<SyslogComparison> comparisons = new ArrayList<>();

    @AfterEach
    void stopPrograms() throws IOException {
        for (var comparison : comparisons) {
            comparison.close();
        }
    }

    @Test
    void usherNeverMissesMoreThanHaproxyAndRepeatsNothingWithoutAFault(@TempDir Path folder) throws Exception {
        for (var collector : SyslogCollector.values()) {
            for (var situation : Situation.values()) {
                comparisons.add(new SyslogComparison(folder, collector, situation));
            }
        }
        var listeners = comparisons.stream().map(SyslogComparison::listener).toList();
        var clusters = comparisons.stream().map(SyslogComparison::cluster).toList();

        try (var gateway = new PackagedGateway(folder, "listeners: " + listeners + "\nclusters: " + clusters)) {
            var rows = runAll(gateway);

            print(rows);
            assertThat(rows).allSatisfy(SyslogComparisonIT::assertNoWorseThanHaproxy);
        }
    }

    private List<Row> runAll(PackagedGateway gateway) throws InterruptedException, ExecutionException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var runs = comparisons.stream()
                    .map(each -> threads.submit(() -> each.run(gateway)))
                    .toList();
            var rows = new ArrayList<Row>();
            for (var run : runs) {
                rows.add(run.get());
            }
            return rows;
        }
    }

    private static void print(List<Row> rows) {
        System.out.println("| Case | Sent | Usher misses | Usher repeats | HAProxy misses | HAProxy repeats |");
        System.out.println("| --- ".repeat(6) + "|");
        for (var row : rows) {
            System.out.printf(
                    "| %s | %d | %d | %d | %d | %d |%n",
                    row.name(),
                    row.sent(),
                    row.usher().missing(),
                    row.usher().repeated(),
                    row.haproxy().missing(),
                    row.haproxy().repeated());
        }
    }

    private static void assertNoWorseThanHaproxy(Row row) {
        assertThat(row.usher().missingUnread())
                .as("missing")
                .isLessThanOrEqualTo(row.haproxy().missingUnread());
        assertThat(row.waiting())
                .as("still waiting, so they could yet be repeated")
                .isZero();
        if (!row.situation().hasFault()) {
            assertThat(row.usher().missing()).as("missing without a fault").isZero();
            assertThat(row.usher().repeated()).as("repeated without a fault").isZero();
            assertThat(row.dropped()).as("reported as lost without a fault").isZero();
        }
    }
}
