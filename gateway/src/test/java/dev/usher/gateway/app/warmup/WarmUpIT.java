package dev.usher.gateway.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @Test
    void everyKindOfListenerRelaysItsTraffic() throws Exception {
        var listeners = new WarmUpTraffic(WarmUpListener.ALL, LogSettings.Format.JSON, 1, 1, LIMIT)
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
                .hasSize(2 * (12 + 256));
    }

    @Test
    @Tag("full")
    void aGatewayWarmsItsOwnProtocolsAndKeepsNoTraceOfIt() throws IOException {
        var temporary = Files.createDirectory(folder.resolve("tmp"));

        try (var gateway = start(temporary, "").awaitReady()) {
            assertThat(gateway.process().output())
                    .contains("warmed up for [http] in")
                    .doesNotContain("direct-1");
            assertThat(gateway.adminApi().metrics())
                    .noneSatisfy((name, _) -> assertThat(name).contains("listener=\"http\""));
            assertThat(gateway.accessLog()).doesNotExist();
            assertThat(hasWarmUpFolder(temporary)).isFalse();
            assertThat(openFiles(gateway)).noneMatch(file -> file.contains("usher-warm-up"));
        }
    }

    @Test
    @Tag("soak")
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
    @Tag("full")
    void aGatewayStartsAlthoughItsWarmUpFails() {
        try (var gateway = start(folder.resolve("missing"), "").awaitReady()) {
            assertThat(gateway.process().output()).contains("warm-up not finished", "NoSuchFileException");
        }
    }

    @Test
    @Tag("full")
    void theSettingTurnsItOff() {
        try (var gateway = start(folder, ", warm_up: false").awaitReady()) {
            assertThat(gateway.process().output()).doesNotContain("warmed up", "warm-up");
        }
    }

    private GatewayProcess start(Path temporary, String gatewayKeys) {
        var ports = new LocalPorts();
        var yaml = """
        listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: logs, service: http}}]
        clusters: [{name: logs, type: pool, directors: [{name: one, address: 127.0.0.1, services: {http: %d}}]}]
        """.formatted(ports.findFree());
        var flags = "-Djava.io.tmpdir=" + temporary + " -Dio.netty.native.workdir=" + folder;
        return GatewayProcess.startNamed(
                "it",
                folder,
                ports,
                "{ready_delay: 0s}" + gatewayKeys,
                yaml,
                Map.of("USHER_WARM_UP", "true", "_JAVA_OPTIONS", flags));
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
