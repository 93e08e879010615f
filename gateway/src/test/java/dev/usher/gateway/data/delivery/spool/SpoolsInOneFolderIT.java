package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.core.verdict.TrafficVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gateways whose files lie in one folder and say nothing of a spool, so that they have the same `data_dir`. Each
/// calls its listener `logs`.
class SpoolsInOneFolderIT {

    @TempDir
    Path root;

    private final List<Spools> gateways = new ArrayList<>();

    @AfterEach
    void stop() {
        gateways.forEach(Spools::close);
    }

    @ParameterizedTest
    @CsvSource({"usher, usher", "a, b"})
    void eachGatewayKeepsItsOwnMessagesInWhateverOrderTheyStart(String first, String second) throws IOException {
        keep("of a\n", start(first, "a.yaml", 5514));
        var other = start(second, "b.yaml", 5515);
        gateways.getLast().findOrphans();

        assertThat(other.awaitsPredecessor()).isFalse();
        assertThat(gateways.getLast().statuses())
                .extracting(SpoolStatus::orphaned)
                .containsExactly(false);

        keep("of b\n", other);
        stop();

        assertThat(SpoolStoreIT.replay(start(second, "b.yaml", 5515))).isEqualTo("of b");
        assertThat(SpoolStoreIT.replay(start(first, "a.yaml", 5514))).isEqualTo("of a");
    }

    @Test
    void theMessagesOfAStoppedGatewayAreNotSentUnlessItsOwnerIsDeleted() throws IOException {
        keep("of a\n", start("usher", "a.yaml", 5514));
        stop();

        var other = start("usher", "b.yaml", 5515);
        gateways.getLast().findOrphans();

        assertThat(SpoolStoreIT.replay(other)).isEmpty();
        assertThat(gateways.getLast().statuses())
                .filteredOn(SpoolStatus::orphaned)
                .extracting(SpoolStatus::messages)
                .containsExactly(1L);
        var backlogs = gateways.getLast().statuses().stream()
                .map(status -> SpoolBacklog.of(status, status.sizeBytes(), null))
                .toList();
        assertThat(TrafficVerdict.of(List.of(), List.of(), backlogs)
                        .getFirst()
                        .words()
                        .nextStep())
                .contains("delete that file and restart this gateway");

        stop();
        Files.delete(root.resolve("data/spool/logs.tcp/owner"));
        assertThat(SpoolStoreIT.replay(start("usher", "b.yaml", 5515))).isEqualTo("of a");
    }

    @Test
    void aGatewayFindsItsMessagesAfterTheFirstFolderHasBecomeFree() throws IOException {
        start("usher", "a.yaml", 5514);
        keep("of b\n", start("usher", "b.yaml", 5515));
        stop();

        assertThat(SpoolStoreIT.replay(start("usher", "b.yaml", 5515))).isEqualTo("of b");
    }

    @ParameterizedTest
    @CsvSource({"usher, a.yaml, 5515", "usher, v2.yaml, 5514", "new-host, a.yaml, 5515"})
    void aRestartMayChangeTheFileOrTheAddress(String name, String file, int port) throws IOException {
        keep("of a\n", start("usher", "a.yaml", 5514));
        stop();

        assertThat(SpoolStoreIT.replay(start(name, file, port))).isEqualTo("of a");
    }

    @ParameterizedTest
    @CsvSource({
        ":5514, 0.0.0.0:5514, of a",
        ":5514, [::]:5514, of a",
        "127.0.0.1:5514, :5514, of a",
        "localhost:5514, 127.0.0.1:5514, of a",
        "[::1]:5514, [0:0::1]:5514, of a",
        "127.0.0.1:5514, 127.0.0.2:5514, ''",
        ":5514, :5515, ''"
    })
    void flagsFindTheirSpoolAtAnyAddressThatOverlapsTheirOwn(String first, String second, String replayed)
            throws IOException {
        keep("of a\n", startWithFlags(first));
        stop();

        assertThat(SpoolStoreIT.replay(startWithFlags(second))).isEqualTo(replayed);
    }

    /// A link to itself stands for a folder of another user, because root cannot read it either.
    @ParameterizedTest
    @CsvSource({"queue", "lock"})
    void aFolderThatCannotBeReadIsReportedAndHidesNoOtherSpool(String entry) throws IOException {
        var unreadable = Files.createDirectories(root.resolve("data/spool/logs.tcp"));
        Files.createSymbolicLink(unreadable.resolve(entry), Path.of(entry));

        keep("of a\n", start("usher", "a.yaml", 5514));
        gateways.getLast().findOrphans();

        var backlogs = gateways.getLast().statuses().stream()
                .map(status -> SpoolBacklog.of(status, status.sizeBytes(), null))
                .toList();
        assertThat(backlogs)
                .extracting(SpoolBacklog::state)
                .containsExactly(SpoolBacklog.State.ORPHANED, SpoolBacklog.State.HOLDING);
        var finding = TrafficVerdict.of(List.of(), List.of(), backlogs).getFirst();
        assertThat(finding.needsAttention()).isTrue();
        assertThat(finding.words().nextStep())
                .contains(unreadable.resolve(entry).toString(), "restart");
    }

    @Test
    void anEmptySpoolLeavesNoFileBehind() throws IOException {
        var spool = start("usher", "a.yaml", 5514);
        keep("delivered\n", spool);
        SpoolStoreIT.replay(spool);

        stop();

        assertThat(root.resolve("data")).isEmptyDirectory();
    }

    @Test
    void aGatewayThatIsTakenOverLeavesTheEmptySpoolToItsSuccessor() throws IOException {
        start("usher", "a.yaml", 5514);
        var successor = start("usher", "a.yaml", 5514);

        gateways.getFirst().close();

        assertThat(successor.folder.path().resolve("lock")).exists();
    }

    private static void keep(String line, Spool spool) {
        SpoolStoreIT.append(spool, line);
        spool.refresh();
    }

    private Spool start(String name, String fileName, int port) throws IOException {
        var file = root.resolve(fileName);
        var configuration = write(file, ":" + port);
        return open(new SpoolOwner(name, configuration.gateway().dataDir(), file), configuration);
    }

    private Spool startWithFlags(String listen) throws IOException {
        var configuration = write(root.resolve("printed.yaml"), listen);
        var address = configuration.listeners().getFirst().address().toString();
        return open(SpoolOwner.ofFlags("usher", configuration.gateway().dataDir(), address), configuration);
    }

    private static GatewayConfiguration write(Path file, String address) throws IOException {
        Files.writeString(file, """
                version: 1
                listeners: [{name: logs, protocol: syslog, address: '%s', target: {cluster: main, service: logs}}]
                clusters: [{name: main, type: pool, directors: ['10.0.0.1:514']}]
                """.formatted(address));
        return GatewayConfiguration.loadToRun(file).value();
    }

    private Spool open(SpoolOwner owner, GatewayConfiguration configuration) throws IOException {
        gateways.add(new Spools(owner, Ticker.system(), new Random(gateways.size()), _ -> true));
        return Objects.requireNonNull(
                gateways.getLast().open(configuration.listeners().getFirst()));
    }
}
