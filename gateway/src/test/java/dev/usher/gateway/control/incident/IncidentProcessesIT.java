package dev.usher.gateway.control.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway without a Director holds messages in memory, and ends in each way that a process can.
@Tag("soak")
@Tag("upgrades")
class IncidentProcessesIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();

    @Test
    void theFolderKeepsWhatEachEndHasCost(@TempDir Path folder) throws IOException {
        endInEachWay(folder, "");
    }

    @Test
    void postgresqlKeepsWhatEachEndHasCost(@TempDir Path folder) throws Exception {
        try (var server = TestPostgresql.start()) {
            endInEachWay(
                    folder,
                    "store: {url: '%s', secret_key: '%s'}"
                            .formatted(TestPostgresql.url(server.createDatabase()), "ab".repeat(32)));
        }
    }

    private void endInEachWay(Path folder, String store) throws IOException {
        try (var killed = start(folder, store)) {
            send(killed, 4505);
            Eventually.holds("the number is on disk", LIMIT, () -> hasNoted(folder, 4505));
            killed.process().kill();
        }
        try (var replaced = start(folder, store)) {
            Eventually.holds(
                    "the end is logged",
                    LIMIT,
                    () -> replaced.process().output().contains("4,505 messages"));
            assertThat(replaced.adminApi().metric("usher_unclean_end_messages")).isEqualTo(4505);
            send(replaced, 1);
            try (var stopped = replaced.takeOver()) {
                assertThat(replaced.process().exitCode(60)).isZero();
                send(stopped, 77);
                stopped.process().terminate();
                assertThat(stopped.process().exitCode(60)).isZero();
            }
        }
        try (var last = start(folder, store)) {
            Eventually.holds(
                    "the incidents are read", LIMIT, () -> !effects(last).isEmpty());
            assertThat(effects(last))
                    .containsExactly(
                            "lost 77 messages",
                            "lost 1 message",
                            "had about 4,505 messages only in memory, which may be lost");
            assertThat(last.adminApi().metric("usher_unclean_end_timestamp_seconds"))
                    .isZero();
        }
    }

    private GatewayProcess start(Path folder, String store) {
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s, drain_timeout: 1s}", """
        %s
        listeners:
          - {name: syslog, protocol: tcp, address: '127.0.0.1:%d', framing: lf, spool: off, target: {cluster: logs}}
        clusters:
          - name: logs
            type: pool
            health: {check: tcp}
            directors: [{name: down, address: 127.0.0.1, services: {default: %d}}]
        """.formatted(
                                store, port, ports.findFree()))
                .awaitReady();
    }

    private void send(GatewayProcess gateway, int count) throws IOException {
        try (var device = new Socket(InetAddress.getLoopbackAddress(), port)) {
            device.getOutputStream().write("<13>hi\n".repeat(count).getBytes(StandardCharsets.UTF_8));
        }
        var waiting = "usher_ledger_messages{listener=\"syslog\",term=\"waiting\"}";
        Eventually.holds(
                "the messages wait",
                LIMIT,
                () -> Objects.equals(gateway.adminApi().metric(waiting), (double) count));
    }

    private static boolean hasNoted(Path folder, long count) {
        try {
            var files = new IncidentFolder(folder.resolve("data/it.incidents")).files(".running");
            return !files.isEmpty()
                    && IncidentFolder.readFile(files.getFirst())
                            .filter(each -> each.amount() == count)
                            .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> effects(GatewayProcess gateway) {
        return AdminApiClient.items(gateway.adminApi().get("/api/v1/incidents").json()).stream()
                .map(each -> each.getString("effect"))
                .toList();
    }
}
