package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.membership.app.SidecarCluster;
import dev.usher.membership.app.SidecarCluster.Host;
import dev.usher.membership.app.SidecarCluster.Tls;
import dev.usher.membership.mesh.SidecarMeshAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs three sidecars in a network namespace of their own, captures their traffic, and checks from outside
/// which ports are reachable. Needs root, iproute2 and tshark.
@Tag("soak")
class MeshOnTheWireIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NAMESPACE =
            "ushermesh" + ProcessHandle.current().pid();
    private static final String OUTSIDE = "um" + ProcessHandle.current().pid() % 100_000 + "o";
    private static final String INSIDE = "um" + ProcessHandle.current().pid() % 100_000 + "i";
    private static final String INSIDE_ADDRESS = "10.213.77.2";
    private static final int RECORD_MAX = 16_384 + 256;

    private final AtomicReference<@Nullable LastReadClusterRoster> lastRoster = new AtomicReference<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void makeNamespace() throws Exception {
        run("ip", "netns", "add", NAMESPACE);
        run("ip", "link", "add", OUTSIDE, "type", "veth", "peer", "name", INSIDE, "netns", NAMESPACE);
        run("ip", "addr", "add", "10.213.77.1/30", "dev", OUTSIDE);
        run("ip", "link", "set", OUTSIDE, "up");
        runInside("ip", "addr", "add", INSIDE_ADDRESS + "/30", "dev", INSIDE);
        runInside("ip", "link", "set", INSIDE, "up");
        runInside("ip", "link", "set", "lo", "up");
    }

    @AfterEach
    void removeNamespace() throws Exception {
        run("ip", "netns", "del", NAMESPACE);
    }

    @Test
    void onlyCoordinationPortsAreReachableAndCarryOnlyTls() throws Exception {
        var capture = folder.resolve("mesh.pcap");
        var location = new Host(List.of("ip", "netns", "exec", NAMESPACE), INSIDE_ADDRESS);
        try (var cluster = SidecarCluster.prepare(folder, "wire-it", Tls.OWN_KEYS, location);
                var watcher = new HazelcastRosterWatcher(
                        new RosterWatchTarget(new ClusterName("wire-it"), cluster.peers(), cluster.gatewaySecurity()),
                        Ticker.system(),
                        lastRoster::set)) {
            var tshark = start(
                    "ip",
                    "netns",
                    "exec",
                    NAMESPACE,
                    "tshark",
                    "-q",
                    "-i",
                    "any",
                    "-f",
                    filter(cluster),
                    "-w",
                    capture.toString());
            Eventually.holds("the capture runs", LIMIT, () -> Files.exists(capture));
            for (int number = 1; number <= 3; number++) {
                cluster.start(number);
            }
            watcher.start(Timers.on(ForkJoinPool.commonPool()));
            Eventually.holds("all three entries are read", LIMIT, this::threeEntriesRead);

            assertThat(reachablePorts()).isEqualTo(coordinationPorts(cluster));

            tshark.destroy();
            assertThat(tshark.waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(protocols(capture)).contains("usher-member/1", "usher-client/1");
        var streams = streams(capture);
        assertThat(streams).hasSizeGreaterThan(6);
        streams.forEach((stream, bytes) -> assertTls(stream, bytes));
    }

    private boolean threeEntriesRead() {
        var roster = lastRoster.get();
        return roster != null
                && roster.presentDirectors() == 3
                && roster.entries().size() == 3;
    }

    private static String filter(SidecarCluster cluster) {
        return String.join(
                " or ",
                coordinationPorts(cluster).stream()
                        .map(port -> "tcp port " + port)
                        .toList());
    }

    private static Set<Integer> coordinationPorts(SidecarCluster cluster) {
        var coordinationPorts = new TreeSet<Integer>();
        cluster.peers().stream().map(SidecarMeshAddress::port).forEach(coordinationPorts::add);
        return coordinationPorts;
    }

    /// The listening ports inside the namespace that can be reached from outside.
    private static Set<Integer> reachablePorts() throws Exception {
        var reachablePorts = new TreeSet<Integer>();
        var listening = runInside("ss", "-ltnH")
                .lines()
                .map(line -> line.strip().split("\\s+", -1)[3])
                .map(address -> Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))
                .distinct()
                .toList();
        assertThat(listening).hasSizeGreaterThan(4);
        for (int port : listening) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(INSIDE_ADDRESS, port), 2_000);
                reachablePorts.add(port);
            } catch (IOException _) {
                // Expected, except for the coordination ports.
            }
        }
        return reachablePorts;
    }

    private static List<String> protocols(Path capture) throws Exception {
        return run(
                        "tshark",
                        "-r",
                        capture.toString(),
                        "-Y",
                        "tls.handshake.type == 1",
                        "-T",
                        "fields",
                        "-e",
                        "tls.handshake.extensions_alpn_str")
                .lines()
                .distinct()
                .toList();
    }

    /// The bytes of each direction of each connection, in order, without duplicates and retransmissions.
    private static Map<String, ByteArrayOutputStream> streams(Path capture) throws Exception {
        var streams = new TreeMap<String, ByteArrayOutputStream>();
        var lines = run(
                "tshark",
                "-r",
                capture.toString(),
                "-o",
                "tcp.relative_sequence_numbers:TRUE",
                "-Y",
                "tcp.len > 0",
                "-T",
                "fields",
                "-e",
                "tcp.stream",
                "-e",
                "tcp.srcport",
                "-e",
                "tcp.seq",
                "-e",
                "tcp.payload");
        for (var line : lines.lines().toList()) {
            var fields = line.split("\t", -1);
            var bytes = streams.computeIfAbsent(fields[0] + " from " + fields[1], _ -> new ByteArrayOutputStream());
            if (Long.parseLong(fields[2]) == bytes.size() + 1L) {
                bytes.writeBytes(HexFormat.of().parseHex(fields[3]));
            }
        }
        return streams;
    }

    /// Asserts that the bytes are TLS records without gaps; the last one may be incomplete.
    private static void assertTls(String stream, ByteArrayOutputStream captured) {
        var bytes = captured.toByteArray();
        for (int at = 0; at + 5 <= bytes.length; ) {
            int length = (bytes[at + 3] & 0xff) << 8 | bytes[at + 4] & 0xff;
            assertThat(bytes[at]).as("%s at %d: type of a record", stream, at).isBetween((byte) 20, (byte) 23);
            assertThat(bytes[at + 1]).as("%s at %d: version", stream, at).isEqualTo((byte) 3);
            assertThat(length).as("%s at %d: length", stream, at).isBetween(1, RECORD_MAX);
            at += 5 + length;
        }
    }

    private static String runInside(String... command) throws Exception {
        var insideCommand = new ArrayList<>(List.of("ip", "netns", "exec", NAMESPACE));
        insideCommand.addAll(List.of(command));
        return run(insideCommand.toArray(String[]::new));
    }

    private static Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static String run(String... command) throws Exception {
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
        return output;
    }
}
