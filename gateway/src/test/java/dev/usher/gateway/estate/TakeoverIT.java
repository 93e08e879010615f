package dev.usher.gateway.estate;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.RawClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `usher gateway --takeover` and `usher reload` do when not everything goes well.
@Tag("soak")
@Order(1)
@Tag("upgrades")
class TakeoverIT {

    private static final Duration LIMIT = ReplaceableGateway.LIMIT;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theOldProcessFinishesItsRequestsAndTheStoreStaysLocked() throws Exception {
        try (var gateway = new ReplaceableGateway(folder)) {
            var first = gateway.takeOver();
            assertThat(Files.getPosixFilePermissions(gateway.commandSocket()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            try (var held = gateway.holdRequest()) {
                var second = gateway.takeOver();
                Eventually.holds(
                        "the old process waits", LIMIT, () -> first.output().contains("shutting down: replaced"));
                assertThat(gateway.post(gateway.http)).isEqualTo(200);
                assertThat(second.output()).doesNotContain("has it open", "First user");

                gateway.release();
                assertThat(held.reply().status()).isEqualTo(200);
                assertThat(first.exitCode(90)).isZero();

                try (var store =
                        SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("data/usher.db")), Ticker.system())) {
                    assertThat(store.availability().toString()).contains("process " + second.pid() + " has it open");
                }
                second.terminate();
                assertThat(second.exitCode(90)).isZero();
                assertThat(gateway.commandSocket()).doesNotExist();
            }
        }
    }

    @Test
    void aRevocationAfterTwoTakeoversEndsRequestsOfTheFirstProcess() throws Exception {
        try (var gateway = new ReplaceableGateway(folder)) {
            var first = gateway.takeOver();
            try (var held = gateway.holdRequest()) {
                var second = gateway.takeOver();
                gateway.takeOver();
                Eventually.holds(
                        "the second process waits for the first",
                        LIMIT,
                        () -> second.output().contains("waiting for process " + first.pid()));

                var tokens = "/api/v1/clusters/main/tokens";
                var id = gateway.api
                        .get(tokens)
                        .json()
                        .getJsonArray("items")
                        .getJsonObject(0)
                        .getString("id");
                assertThat(gateway.api.delete(tokens + "/" + id, "*").status()).isEqualTo(200);

                assertThat(held.reply().status()).isEqualTo(401);
                assertThat(first.exitCode(90)).isZero();
                assertThat(second.exitCode(90)).isZero();
            }
        }
    }

    @Test
    void theNewProcessCountsTheLossesThatNoScrapeHasShown() throws Exception {
        try (var gateway = new ReplaceableGateway(folder)) {
            gateway.edit("drain_timeout: 5m", "drain_timeout: 1s");
            gateway.edit("director_framing: lf", "director_framing: lf\n    spool: off");
            gateway.closeSyslogDirectors();
            var first = gateway.takeOver();
            var counter = "usher_frames_total{direction=\"in\",listener=\"syslog\",outcome=\"%s\"}";
            JavaProcess second;
            try (var device = RawClient.connect(gateway.syslog)) {
                device.send("<14>one\n<14>two\n<14>three\n");
                Eventually.holds(
                        "all are read",
                        LIMIT,
                        () -> Objects.equals(gateway.api.metric(counter.formatted("received")), 3.0));
                second = gateway.takeOver();
                assertThat(first.exitCode(90)).isZero();
            }
            var third = gateway.takeOver();
            assertThat(second.exitCode(90)).isZero();
            Eventually.holds(
                    "all are counted",
                    LIMIT,
                    () -> Objects.equals(gateway.api.metric(counter.formatted("dropped")), 3.0));

            gateway.takeOver();

            assertThat(third.exitCode(90)).isZero();
            assertThat(gateway.api.metric(counter.formatted("dropped"))).isIn(null, 0.0);
        }
    }

    @Test
    void theOldProcessGoesOnWhenANewOneFails() throws Exception {
        try (var gateway = new ReplaceableGateway(folder);
                var occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var first = gateway.takeOver();
            assertFails(gateway.start("gateway"), 1, "gateway it runs already", "--takeover");
            // Needs a new process, so the old one applies none of the following edits.
            gateway.edit("version: 1", "version: 1\ntracing: {endpoint: 'http://127.0.0.1:1', sample_ratio: 0}");

            gateway.edit("0.0.0.0:" + gateway.http, "127.0.0.1:" + gateway.http);
            assertFails(gateway.start("gateway", "--takeover"), 1, "the running gateway listens on TCP");

            int moved = gateway.freePort();
            gateway.edit("127.0.0.1:" + gateway.http, "127.0.0.1:" + occupied.getLocalPort());
            assertFails(gateway.start("gateway", "--takeover"), 1, "listener http: ", "in use");

            gateway.edit("127.0.0.1:" + occupied.getLocalPort(), "127.0.0.1:" + moved);
            var wrongStore = "store: {url: 'postgresql://it:secret@127.0.0.1:%d/it', secret_key: '%s'}"
                    .formatted(gateway.freePort(), StoreEditor.SECRET_KEY);
            gateway.edit("store: {}", wrongStore);
            assertFails(gateway.start("gateway", "--takeover"), 1, "cannot take over: store: ");
            var wrongKey = "store: {secret_key: '%s'}".formatted(StoreEditor.SECRET_KEY);
            gateway.edit(wrongStore, wrongKey);
            assertFails(gateway.start("gateway", "--takeover"), 1, "cannot be decrypted", "cannot take over");

            var otherFile = folder.resolve("other.db");
            var otherStore = "store: {url: 'sqlite:%s'}".formatted(otherFile);
            gateway.edit(wrongKey, otherStore);
            try (var _ = SqlStore.open(new DatabaseLocation.Sqlite(otherFile), Ticker.system())) {
                assertFails(gateway.start("gateway", "--takeover"), 1, "cannot take over: store: ", "has it open");
            }
            gateway.edit(otherStore, "store: {}");

            try (var silent = SocketChannel.open(UnixDomainSocketAddress.of(gateway.commandSocket()))) {
                silent.write(US_ASCII.encode("{\"command\": \"take"));
                assertThat(gateway.servingPid()).isEqualTo(first.pid());
            }
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
            assertThat(first.output()).contains("has not taken over, so this process keeps serving: it has ended");

            gateway.takeOver();
            assertThat(first.exitCode(90)).isZero();
            assertThat(gateway.post(moved)).isEqualTo(200);
            assertThatThrownBy(() -> gateway.post(gateway.http)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void reloadTellsTheResultAndReplacesTheProcessOnlyWhenNecessary() throws Exception {
        try (var gateway = new ReplaceableGateway(folder)) {
            assertFails(gateway.start("reload"), 1, "no gateway listens");
            var first = gateway.takeOver();
            var withLauncher = List.of("env", "_JAVA_OPTIONS=-Dusher.launcher=" + writeLauncher());

            gateway.edit("sources: [127.0.0.1]", "sources: [127.0.0.1, 192.0.2.1]");
            var applied = gateway.start(withLauncher, "reload", "--or-replace");
            assertThat(applied.exitCode(90)).as(applied::output).isZero();
            assertThat(applied.output()).contains("Reloaded: ");
            assertThat(gateway.servingPid()).isEqualTo(first.pid());

            int moved = gateway.freePort();
            gateway.edit("version: 1", "version: 1\ntracing: {endpoint: 'http://127.0.0.1:1', sample_ratio: 0}");
            gateway.edit("0.0.0.0:" + gateway.http, "127.0.0.1:" + moved);
            assertFails(gateway.start("reload"), 78, "tracing: changed", "--or-replace");

            var replacing = gateway.start(withLauncher, "reload", "--or-replace");
            try {
                assertThat(replacing.exitCode(120)).as(replacing::output).isZero();
                assertThat(replacing.output()).contains("Process " + gateway.servingPid() + " has taken over.");
                assertThat(gateway.post(moved)).isEqualTo(200);
                assertThat(first.exitCode(90)).isZero();

                var withOption = Stream.concat(withLauncher.stream(), Stream.of("JAVA_TOOL_OPTIONS=-Dchanged=1"));
                var again = gateway.start(withOption.toList(), "reload", "--or-replace");
                assertThat(again.exitCode(120)).as(again::output).isZero();
                assertThat(again.output()).contains("JAVA_TOOL_OPTIONS has changed", "has taken over");
            } finally {
                Optional.of(gateway.servingPid())
                        .filter(pid -> pid > 0)
                        .flatMap(ProcessHandle::of)
                        .ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    /// A script that runs the JVM like [JavaProcess], with the script's arguments.
    private Path writeLauncher() throws IOException {
        var command = JavaProcess.command(List.of("-Xmx192m"), Usher.class).stream()
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
        var script = Files.writeString(folder.resolve("usher"), "#!/bin/sh\nexec " + command + " \"$@\"\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private static void assertFails(JavaProcess process, int exitCode, String... messages) {
        assertThat(process.exitCode(90)).as(process::output).isEqualTo(exitCode);
        assertThat(process.output()).contains(messages).doesNotContain("\tat ");
    }
}
