package dev.usher.gateway.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubPeerGateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
@Tag("upgrades")
class WarmUpIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private StubPeerGateway peer;

    @BeforeEach
    void openPeer() throws IOException {
        peer = new StubPeerGateway(ServerSocketFactory.getDefault());
    }

    @AfterEach
    void closePeer() throws IOException {
        peer.close();
    }

    @Test
    void everyKindOfListenerRelaysItsTraffic() throws Exception {
        var listeners = new WarmUpTraffic(WarmUpListener.ALL, LogSettings.Format.JSON, finished -> finished < 2, LIMIT)
                .run(folder, Ticker.system());

        assertThat(listeners).hasSameSizeAs(WarmUpListener.ALL).allSatisfy(listener -> {
            assertThat(listener.address()).startsWith("127.0.0.1:");
            assertThat(listener.refusals()).isEmpty();
            if (listener.ledger() != null) {
                assertThat(listener.ledger().confirmed()).isPositive();
            }
        });
        assertThat(Files.readAllLines(folder.resolve("access.log")))
                .filteredOn(line -> line.contains("\"status\":200"))
                .hasSize(2 * 2 * (7 * 8 + 3 * 6));
    }

    @Test
    void aGatewayWarmsItsOwnProtocolsAndKeepsNoTraceOfIt() throws IOException {
        var temporary = Files.createDirectory(folder.resolve("tmp"));

        try (var gateway = start(temporary, ", warm_up_limit: 1s").awaitReady()) {
            awaitStartLine(gateway);
            assertThat(gateway.process().output())
                    .contains("warmed up for [http] in", "as gateway.warm_up_limit has passed")
                    .doesNotContain("direct-1");
            assertThat(gateway.adminApi().metrics())
                    .noneSatisfy((name, _) -> assertThat(name).contains("listener=\"http\""));
            assertThat(gateway.accessLog()).doesNotExist();
            assertThat(hasWarmUpFolder(temporary)).isFalse();
            assertThat(openFiles(gateway)).noneMatch(file -> file.contains("usher-warm-up"));
        }
    }

    @Test
    void withoutAStartUpCacheTheFirstReadinessProbeFindsItsClassesLoaded() throws IOException {
        var log = folder.resolve("classes.log");

        try (var gateway = start(folder, "0s", ", warm_up_limit: 1s", "-XX:AOTMode=off -Xlog:class+load:file=" + log)) {
            awaitStartLine(gateway);
            int loadedAtStart = Files.readAllLines(log).size();

            assertThat(gateway.adminApi().ready()).isTrue();

            assertThat(Files.readAllLines(log).stream().skip(loadedAtStart))
                    .filteredOn(line -> line.contains(" io.vertx.") || line.contains(" io.netty."))
                    .hasSizeLessThan(50);
        }
    }

    @Test
    void withoutAnotherGatewayNothingIsWarmed() {
        peer.answerWith("");

        try (var gateway = start(folder, "").awaitReady()) {
            awaitStartLine(gateway);
            assertThat(gateway.process().output())
                    .contains("no warm-up, as USHER_WARM_UP_PEER (127.0.0.1:")
                    .doesNotContain("warming up", "warmed up");
        }
    }

    @Test
    void theWarmUpOfATakeoverEndsWithThePredecessor() throws IOException {
        peer.close();
        var temporary = Files.createDirectory(folder.resolve("tmp"));

        try (var old = start(temporary, ", warm_up_limit: 2m").awaitReady()) {
            Eventually.holds("it offers a takeover", LIMIT, () -> Files.exists(folder.resolve("data/it.sock")));
            try (var successor = old.startSuccessor()) {
                Eventually.holds(
                        "the warm-up yields", LIMIT, () -> policies(successor).contains("IDL"));
                assertThat(old.adminApi().ready()).isTrue();

                old.process().close();

                successor.awaitReady();
                Eventually.holds(
                        "the log has the reason",
                        LIMIT,
                        () -> successor.process().output().contains("idle priority; ended early, as no other gateway"));
                assertThat(policies(successor)).contains("TS").doesNotContain("IDL");
            }
        }
    }

    @Test
    void aSuccessorStartsWhenAStoppingPredecessorHasFreedItsPorts() throws IOException {
        peer.close();

        try (var old = start(folder, "5s", ", warm_up_limit: 2m").awaitReady()) {
            Eventually.holds("it offers a takeover", LIMIT, () -> Files.exists(folder.resolve("data/it.sock")));
            try (var successor = old.startSuccessor()) {
                Eventually.holds("the warm-up runs", LIMIT, () -> hasWarmUpFolder(folder));

                old.process().terminate();

                assertThat(old.process().exitCode(60)).isZero();
                assertThat(successor.process().output()).doesNotContain("already in use");
                awaitStartLine(successor);
                successor.awaitReady();
            }
        }
    }

    @Test
    void aGatewayStartsWithTheFileAsItIsAfterTheWarmUp() throws IOException {
        try (var gateway = start(folder, ", warm_up_limit: 2m")) {
            Eventually.holds("the warm-up runs", LIMIT, () -> hasWarmUpFolder(folder));
            var file = folder.resolve("gateway.yaml");
            Files.writeString(file, Files.readString(file).replace("name: agents", "name: edited"));

            peer.close();

            awaitStartLine(gateway);
            assertThat(gateway.process().output()).contains("started; listeners: edited on");
        }
    }

    @Test
    void sigtermEndsTheWarmUpAndTheStart() throws IOException {
        var temporary = Files.createDirectory(folder.resolve("tmp"));
        try (var gateway = start(temporary, "")) {
            Eventually.holds("the warm-up runs", LIMIT, () -> hasWarmUpFolder(temporary));

            gateway.process().terminate();

            assertThat(gateway.process().exitCode(60)).isEqualTo(143);
            assertThat(gateway.process().output()).doesNotContain("started", "Exception");
            assertThat(hasWarmUpFolder(temporary)).isFalse();
        }
    }

    @Test
    void aGatewayStartsAlthoughItsWarmUpFails() throws IOException {
        // Netty would create a temporary folder that is only missing.
        var impossible = Files.createFile(folder.resolve("file")).resolve("tmp");

        try (var gateway = start(impossible, "").awaitReady()) {
            awaitStartLine(gateway);
            assertThat(gateway.process().output()).contains("warm-up not finished", "expected: a writable folder");
        }
    }

    @Test
    void theSettingTurnsItOff() {
        try (var gateway = start(folder, ", warm_up: false").awaitReady()) {
            awaitStartLine(gateway);
            assertThat(gateway.process().output()).doesNotContain("warming up", "warmed up");
        }
    }

    private GatewayProcess start(Path temporary, String gatewayKeys) {
        return start(temporary, "0s", gatewayKeys);
    }

    private GatewayProcess start(Path temporary, String readyDelay, String gatewayKeys) {
        return start(temporary, readyDelay, gatewayKeys, "");
    }

    private GatewayProcess start(Path temporary, String readyDelay, String gatewayKeys, String javaFlags) {
        var ports = new LocalPorts();
        var yaml = """
        listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: logs, service: http}}]
        clusters: [{name: logs, type: pool, directors: [{name: one, address: 127.0.0.1, services: {http: %d}}]}]
        """.formatted(ports.findFree());
        var flags = "-Djava.io.tmpdir=" + temporary + " -Dio.netty.native.workdir=" + folder + " " + javaFlags;
        return GatewayProcess.startNamed(
                "it",
                folder,
                ports,
                "{ready_delay: " + readyDelay + "}" + gatewayKeys,
                yaml,
                Map.of(
                        "USHER_WARM_UP",
                        "true",
                        "USHER_WARM_UP_PEER",
                        "127.0.0.1:" + peer.port(),
                        "_JAVA_OPTIONS",
                        flags));
    }

    /// The log is written by a thread of its own.
    private static void awaitStartLine(GatewayProcess gateway) {
        Eventually.holds(
                "the start is logged", LIMIT, () -> gateway.process().output().contains("gateway it started"));
    }

    /// The scheduling policies of all threads, by the names that `ps` has for them.
    private String policies(GatewayProcess gateway) {
        return ExternalProgram.run(
                folder,
                "ps",
                "-L",
                "-o",
                "class=",
                "-p",
                Long.toString(gateway.process().pid()));
    }

    private static boolean hasWarmUpFolder(Path temporary) {
        return Arrays.toString(temporary.toFile().list()).contains("usher-warm-up");
    }

    private static List<String> openFiles(GatewayProcess gateway) throws IOException {
        var files = new ArrayList<String>();
        try (var descriptors =
                Files.newDirectoryStream(Path.of("/proc/" + gateway.process().pid() + "/fd"))) {
            for (var descriptor : descriptors) {
                try {
                    files.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException _) {
                    // It was closed meanwhile.
                }
            }
        }
        return files;
    }
}
