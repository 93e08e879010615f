package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The gateway with spools that `src/test/releases/record` has kept, with new ports, and the Director that it waits
/// for. The Director fails its health check until [#startDirector]. *Confined to the test's thread.*
final class RecordedSpools implements AutoCloseable {

    static final int MESSAGES = 120;

    final int syslogPort = new LocalPorts().findFree();

    private final Path folder;
    private final AdminApi api;
    private final StubDirector health;
    private final ByteArrayOutputStream syslogBytes = new ByteArrayOutputStream();
    private final ByteArrayOutputStream auditBytes = new ByteArrayOutputStream();
    private final StubDirector syslogTcp = collecting(syslogBytes);
    private final StubDirector audit = collecting(auditBytes);
    private final UdpPeer syslogUdp = new UdpPeer();
    private final UdpPeer flows = new UdpPeer();
    private final List<JavaProcess> processes = new ArrayList<>();
    private volatile boolean healthy;

    RecordedSpools(Release release, Path folder) throws IOException {
        this.folder = folder;
        this.health = StubDirector.scripted("health", connection -> {
            while (connection.request() != null && healthy) {
                connection.ok("");
            }
        });
        var ports = new LocalPorts();
        int adminPort = ports.findFree();
        this.api = new AdminApi(adminPort, "none");
        RecordedInstallation.copy(release.fixtures().resolve("spools"), folder);
        var services = "services: {http: %d, syslog_tcp: %d, audit: %d, syslog_udp: %d, flows: %d}"
                .formatted(health.port(), syslogTcp.port(), audit.port(), syslogUdp.port(), flows.port());
        Files.writeString(
                folder.resolve("gateway.yaml"),
                Files.readString(folder.resolve("gateway.yaml"))
                        .replace("flow: auto, spool", "flow: auto, source_address: none, spool")
                        .replace(":8480", ":" + adminPort)
                        .replace(":5514", ":" + syslogPort)
                        .replace(":2055", ":" + ports.findFree())
                        .replace("127.77.0.1", "127.0.0.1")
                        .replaceFirst("services: \\{[^}]*}", services));
    }

    /// Reads each connection to its end and then closes it, as a syslog server does.
    private static StubDirector collecting(ByteArrayOutputStream bytes) {
        return StubDirector.scripted(
                "syslog", connection -> connection.socket().getInputStream().transferTo(bytes));
    }

    /// @param release null for the code under test
    JavaProcess start(@Nullable Release release, String... options) {
        var log = folder.resolve("process-" + processes.size() + ".log");
        var arguments = RecordedInstallation.arguments(folder, options);
        var flags = List.of("-Xmx192m");
        var process = release == null
                ? JavaProcess.start(log, flags, Usher.class, arguments)
                : release.start(log, flags, arguments);
        processes.add(process);
        Eventually.holds("the gateway is ready", LIMIT, () -> {
            assertThat(process.alive()).as(process::output).isTrue();
            return api.ready();
        });
        return process;
    }

    void startDirector() {
        healthy = true;
    }

    /// Waits until the spools have this many messages together.
    void awaitSpooled(int messages) {
        Eventually.holds(messages + " are spooled", LIMIT, () -> sum("usher_spool_messages{") == messages);
    }

    /// Everything that was recorded arrives once, unchanged and in order.
    ///
    /// @param laterByTcp what the test has sent since, as the Director gets it
    void assertAllArrives(String laterByTcp, List<String> laterByUdp) throws IOException {
        var tcp = sent("syslog-tcp.txt") + laterByTcp;
        var audited = sent("audit.txt")
                .lines()
                .map(line -> line.length() + " " + line)
                .collect(Collectors.joining());
        var udp = Stream.concat(sent("syslog-udp.txt").lines(), laterByUdp.stream())
                .toList();
        var data = sent("flows.hex").lines().toList();
        Eventually.holds(
                "the spools are replayed",
                LIMIT,
                () -> syslogBytes.size() >= tcp.length()
                        && auditBytes.size() >= audited.length()
                        && syslogUdp.texts().size() >= udp.size()
                        && receivedFlows().containsAll(data));

        assertThat(syslogBytes.toString(StandardCharsets.ISO_8859_1)).isEqualTo(tcp);
        assertThat(auditBytes.toString(StandardCharsets.ISO_8859_1)).isEqualTo(audited);
        assertThat(syslogUdp.texts()).isEqualTo(udp);
        sent("templates.hex").lines().forEach(templates -> assertTemplatesPrecede(templates, data));
        assertThat(sum("usher_spool_damaged_total{") + sum("usher_spool_dropped_total{") + sum("usher_spool_faulty{"))
                .isZero();
        assertThat(processes.getLast().output()).doesNotContain("ERROR");
    }

    /// The header of replayed templates has other numbers, so only their sets are compared.
    private void assertTemplatesPrecede(String templates, List<String> data) {
        var version = templates.substring(0, 4);
        var sets = templates.substring(2 * (version.equals("0009") ? 20 : 16));
        var received =
                receivedFlows().stream().filter(hex -> hex.startsWith(version)).toList();

        assertThat(received.getFirst()).endsWith(sets);
        assertThat(received.stream().filter(hex -> !hex.endsWith(sets)))
                .containsExactlyElementsOf(
                        data.stream().filter(hex -> hex.startsWith(version)).toList());
    }

    private List<String> receivedFlows() {
        return flows.received().stream()
                .map(datagram -> HexFormat.of().withUpperCase().formatHex(datagram.bytes()))
                .toList();
    }

    private String sent(String file) throws IOException {
        return Files.readString(folder.resolve("sent").resolve(file), StandardCharsets.ISO_8859_1);
    }

    private double sum(String metric) {
        return api.metrics().entrySet().stream()
                .filter(sample -> sample.getKey().startsWith(metric))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    @Override
    public void close() {
        processes.forEach(JavaProcess::close);
        api.close();
        health.close();
        syslogTcp.close();
        audit.close();
        syslogUdp.close();
        flows.close();
    }
}
