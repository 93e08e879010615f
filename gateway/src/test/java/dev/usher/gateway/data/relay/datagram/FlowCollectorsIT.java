package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The export of softflowd goes to three nfcapd, and is moved by a drain and by a kill. Its datagrams are recorded
/// first, so that both moves fall between two of its own repetitions of the templates.
@Tag("full")
class FlowCollectorsIT {
    private static final int FLOWS = 300;
    /// The destination of every flow.
    private static final String TARGET = "198.51.100.77";
    private static final String TARGET_HEX = "c633644d";

    @TempDir
    Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void everyRecordIsDecodedThroughADrainAndAKill(int version) throws IOException {
        var export = export(version);
        try (var exporter = new UdpPeer();
                var a = new Nfcapd("a");
                var b = new Nfcapd("b");
                var c = new Nfcapd("c");
                var gateway = gateway(a, b, c)) {
            var all = List.of(a, b, c);
            long sent = send(exporter, gateway, export.subList(0, 3));
            awaitDecoded(all, sent);

            var drained = firstWithRecords(all, null);
            UdpFixture.drain(gateway, drained.name);
            sent += send(exporter, gateway, export.subList(3, 6));
            awaitDecoded(all, sent);

            firstWithRecords(all, drained).close();
            exporter.send(gateway, export.get(6));
            await("the dead collector is ejected", () -> !gateway.ejected().isEmpty());
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isPositive();
            send(exporter, gateway, export.subList(7, export.size()));

            awaitDecoded(all, FLOWS - records(export.get(6)));
            assertThat(all).allMatch(collector -> collector.decoded() > 0);
            assertThat(UdpFixture.metric(gateway, "usher_flow_malformed_datagrams_total", ""))
                    .isZero();
            assertThat(UdpFixture.metric(gateway, "usher_flow_sets_without_template_total", ""))
                    .isZero();
        }
    }

    private static Nfcapd firstWithRecords(List<Nfcapd> collectors, @Nullable Nfcapd except) {
        return collectors.stream()
                .filter(collector -> !collector.equals(except) && collector.decoded() > 0)
                .findFirst()
                .orElseThrow();
    }

    private static TestGateway gateway(Nfcapd... collectors) {
        var options = TestGatewayOptions.with()
                .listener("protocol: udp, spool: off, flow: auto, source_address: none, templates: {refresh: 1h}");
        Stream.of(collectors).forEach(collector -> options.director(collector.name, collector.port));
        return options.start();
    }

    /// @return how many flow records were sent
    private static long send(UdpPeer exporter, TestGateway gateway, List<String> datagrams) {
        datagrams.forEach(datagram -> exporter.send(gateway, datagram));
        return datagrams.stream().mapToLong(FlowCollectorsIT::records).sum();
    }

    private static long records(String datagram) {
        return occurrences(new String(HexFormat.of().parseHex(TARGET_HEX), ISO_8859_1), datagram);
    }

    private static long occurrences(String part, String text) {
        return Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
    }

    private static void awaitDecoded(List<Nfcapd> collectors, long records) {
        await(
                records + " records are decoded",
                () -> collectors.stream().mapToLong(Nfcapd::decoded).sum() == records);
    }

    private List<String> export(int version) throws IOException {
        Files.write(folder.resolve("in.pcap"), capture());
        try (var recorder = new UdpPeer()) {
            var process =
                    start("softflowd", "softflowd -d -r in.pcap -v " + version + " -n 127.0.0.1:" + recorder.port());
            try {
                await(
                        "softflowd has exported all flows",
                        () -> recorder.texts().stream()
                                        .mapToLong(FlowCollectorsIT::records)
                                        .sum()
                                == FLOWS);
            } finally {
                process.destroyForcibly().onExit().join();
            }
            return recorder.texts();
        }
    }

    /// One UDP packet in an Ethernet frame for each flow.
    private static byte[] capture() {
        var hex = HexFormat.of();
        var file = ByteBuffer.allocate(24 + FLOWS * (16 + 42));
        file.put(hex.parseHex("a1b2c3d4" + "00020004" + "00".repeat(8) + "0000ffff" + "00000001"));
        for (int i = 0; i < FLOWS; i++) {
            file.putInt(1_700_000_000).putInt(i).putInt(42).putInt(42);
            file.put(hex.parseHex("02".repeat(12) + "0800" + "4500001c" + "00000000" + "40110000"));
            file.putInt(0x0a00_0001 + i).put(hex.parseHex(TARGET_HEX + "04000035" + "00080000"));
        }
        return file.array();
    }

    private Process start(String name, String command) throws IOException {
        return new ProcessBuilder(command.split(" "))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
    }

    /// A collector that prints each record that it can decode.
    private final class Nfcapd implements AutoCloseable {
        private final String name;
        private final int port = new LocalPorts().findFree();
        private final Process process;

        Nfcapd(String name) throws IOException {
            this.name = name;
            Files.createDirectory(folder.resolve(name));
            this.process = start(name, "stdbuf -oL nfcapd -E -b 127.0.0.1 -p " + port + " -w " + name);
            await("nfcapd listens", () -> output().contains("Startup"));
        }

        long decoded() {
            return occurrences(TARGET, output());
        }

        private String output() {
            try {
                return Files.readString(folder.resolve(name + ".log"), ISO_8859_1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
