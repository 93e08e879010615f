package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.data.delivery.spool.SpoolOwner.ForeignSpoolException;
import dev.usher.gateway.testkit.TestGatewayOptions;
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
import org.junit.jupiter.params.provider.ValueSource;

/// Which gateway may use a spool. The first one is `a`, with `a/data` and `a/gateway.yaml`.
class SpoolOwnerIT {

    @TempDir
    Path root;

    private final List<Spools> gateways = new ArrayList<>();

    @AfterEach
    void stop() {
        gateways.forEach(Spools::close);
    }

    @ParameterizedTest
    @CsvSource({
        "b, b/data, b/gateway.yaml, shared",
        "a, b/data, b/gateway.yaml, shared",
        "a, b/data, b/gateway.yaml, a/data/spool",
        "b, b/data, a/gateway.yaml, shared",
        "b, a/data, a/b.yaml, shared",
        "b, a/data, a/b.yaml, a/data/spool"
    })
    void anotherGatewayIsRefusedWhetherTheFirstRunsOrHasStopped(String name, String data, String file, String dir)
            throws IOException {
        startFirst(dir);
        var refusal = "spool.dir: %s belongs to gateway a of %s with data_dir %s"
                .formatted(root.resolve(dir + "/agents.tcp"), root.resolve("a/gateway.yaml"), root.resolve("a/data"));

        assertThatThrownBy(() -> start(name, data, file, dir)).hasMessageStartingWith(refusal + ", which is running");
        stop();
        assertThatThrownBy(() -> start(name, data, file, dir)).hasMessageStartingWith(refusal + " (expected: ");

        assertThat(SpoolStoreIT.replay(start("a", "a/data", "a/gateway.yaml", dir)))
                .isEqualTo("m");
    }

    @ParameterizedTest
    @CsvSource({
        "a, a/data, a/gateway.yaml",
        "new-host, a/data, a/gateway.yaml",
        "a, a/data, v2.yaml",
        "a, new, a/gateway.yaml"
    })
    void aRestartMayChangeTheNameTheFolderOrTheFile(String name, String data, String file) throws IOException {
        startFirst("shared");
        stop();

        assertThat(SpoolStoreIT.replay(start(name, data, file, "shared"))).isEqualTo("m");
        assertThat(SpoolOwner.read(root.resolve("shared/agents.tcp")))
                .isEqualTo(new SpoolOwner(name, root.resolve(data), root.resolve(file)));
    }

    @Test
    void aNewContainerWithANewNameMayHaveOnlyTheSpoolOfTheOldOne() throws IOException {
        startFirst("shared");
        stop();
        Files.move(root.resolve("a/data"), root.resolve("discarded"));

        assertThat(SpoolStoreIT.replay(start("new-host", "a/data", "a/gateway.yaml", "shared")))
                .isEqualTo("m");
    }

    @ParameterizedTest
    @CsvSource({"shared, shared", "a/data/spool, moved/data/spool"})
    void aGatewayMayMoveAndGetANewName(String before, String after) throws IOException {
        startFirst(before);
        stop();
        Files.move(root.resolve("a"), root.resolve("moved"));

        assertThat(SpoolStoreIT.replay(start("new-host", "moved/data", "moved/gateway.yaml", after)))
                .isEqualTo("m");
    }

    @Test
    void whileTheFirstRunsOnlyItsTakeoverIsAccepted() throws IOException {
        var first = startFirst("shared");
        Files.createSymbolicLink(root.resolve("link"), root.resolve("a"));
        assertThatThrownBy(() -> start("b", "a/data", "a/gateway.yaml", "shared"))
                .isInstanceOf(ForeignSpoolException.class);

        var successor = start("a", "link/data", "v2.yaml", "shared");
        first.close();
        successor.refresh();

        assertThat(SpoolStoreIT.replay(successor)).isEqualTo("m");
    }

    @Test
    void aSecondContainerWithTheSamePathsIsRefusedWhileTheFirstRuns() throws IOException {
        startFirst("shared");
        Files.move(root.resolve("a/data"), root.resolve("hidden"));

        assertThatThrownBy(() -> start("a", "a/data", "a/gateway.yaml", "shared"))
                .isInstanceOf(ForeignSpoolException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name=a\n", "\\u00"})
    void aSpoolWithoutAnIntactOwnerGoesToTheNextGateway(String content) throws IOException {
        startFirst("shared");
        stop();
        Files.writeString(root.resolve("shared/agents.tcp/owner"), content);

        assertThat(SpoolStoreIT.replay(start("b", "b/data", "b/gateway.yaml", "shared")))
                .isEqualTo("m");
        assertThatThrownBy(() -> startFirst("shared")).hasMessageContaining("belongs to gateway b");
    }

    @Test
    void aRunningGatewayThatRecordsNoOwnerIsOnlyTakenOver() throws IOException {
        startFirst("shared");
        var owner = root.resolve("shared/agents.tcp/owner");
        Files.delete(owner);
        Files.createDirectory(owner);

        assertThatThrownBy(() -> start("b", "b/data", "b/gateway.yaml", "shared"))
                .hasMessageContaining("belongs to a running gateway with another data_dir");
        assertThat(start("a", "a/data", "a/gateway.yaml", "shared").awaitsPredecessor())
                .isTrue();
    }

    @Test
    void aSpoolThatAppearsAfterTheStartIsNotTakenFromItsOwner() throws IOException {
        startFirst("shared");
        stop();
        var obstacle = Files.createFile(root.resolve("mount"));
        var second = start("b", "b/data", "b/gateway.yaml", "mount");
        Files.delete(obstacle);
        Files.createSymbolicLink(obstacle, root.resolve("shared"));

        second.refresh();

        assertThat(second.status(false).fault()).contains("belongs to gateway a");
        assertThat(SpoolStoreIT.replay(second)).isEmpty();
    }

    private Spool startFirst(String dir) throws IOException {
        var spool = start("a", "a/data", "a/gateway.yaml", dir);
        SpoolStoreIT.append(spool, "m\n");
        spool.refresh();
        return spool;
    }

    private Spool start(String name, String data, String file, String dir) throws IOException {
        Files.createDirectories(root.resolve(data));
        Files.writeString(root.resolve(file), "");
        var owner = new SpoolOwner(name, root.resolve(data), root.resolve(file));
        gateways.add(new Spools(owner, Ticker.system(), new Random(gateways.size()), _ -> true));
        var listener = TestGatewayOptions.with()
                .listener("protocol: tcp, framing: lf, spool: {dir: '" + root.resolve(dir) + "'}")
                .listenerSettings(new ListenerName("agents"));
        return Objects.requireNonNull(gateways.getLast().open(listener));
    }
}
