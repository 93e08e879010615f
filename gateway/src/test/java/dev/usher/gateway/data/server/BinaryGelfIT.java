package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// GELF can be compressed or chunked only by UDP.
class BinaryGelfIT {
    private static final String GELF = "{\"version\":\"1.1\",\"host\":\"a\",\"short_message\":\"hello\"}";

    @ParameterizedTest
    @ValueSource(strings = {"nul", "lf", "octet_counted", "lf, source_address: syslog_header", "nul, session: none"})
    void theStatusNamesItWhenItGoesOnByTcp(String framing) throws IOException {
        try (var director = StubDirector.scripted(
                "a", connection -> connection.socket().getInputStream().readAllBytes())) {
            assertNamed(findings("tcp, director_framing: " + framing, director.port()));
        }
    }

    @Test
    void theStatusNamesItWhenItGoesOnByOtlp() throws IOException {
        try (var store = new OtlpLogReceiver()) {
            assertNamed(findings("otlp_http", store.port()));
        }
    }

    @Test
    void byUdpItNeedsNoAttention() throws IOException {
        try (var director = new UdpPeer()) {
            assertThat(findings("udp", director.port())).isEmpty();
        }
    }

    private static void assertNamed(List<Finding> findings) {
        assertThat(findings).singleElement().satisfies(finding -> {
            assertThat(finding.text())
                    .contains("agents", "GELF")
                    .containsPattern("\\b6 (messages )?in the last minute");
            assertThat(finding.subject().code()).isEqualTo("binary_gelf");
            assertThat(finding.subject().sender()).isEqualTo("127.0.0.9");
            assertThat(finding.words().nextStep()).contains("director_protocol: udp");
        });
    }

    private static List<Finding> findings(String directorProtocol, int port) throws IOException {
        var datagrams = binaryForms();
        Stream.of(GELF, "x", "x^2 begins as zlib does").forEach(text -> datagrams.add(text.getBytes(UTF_8)));
        var options = TestGatewayOptions.with().director("a", port);
        try (var gateway = options.listener("protocol: udp, director_protocol: " + directorProtocol)
                        .start();
                var device = new UdpPeer("127.0.0.9", 0)) {
            datagrams.forEach(datagram -> device.send(gateway, datagram));
            await("all are relayed", () -> gateway.messages(Count.RELAYED) == datagrams.size());

            var overview = gateway.dataPlane().overview();
            overview.measureNow();
            return overview.findings().stream()
                    .filter(finding -> finding.needsAttention() && finding.state() == Finding.State.LOSING)
                    .toList();
        }
    }

    /// A chunk, gzip, and zlib with each of its four headers.
    private static List<byte[]> binaryForms() throws IOException {
        var forms = new ArrayList<byte[]>();
        forms.add(("\036\017identity\0\1" + GELF).getBytes(UTF_8));
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(GELF.getBytes(UTF_8));
        }
        forms.add(bytes.toByteArray());
        for (int level : List.of(1, 3, 6, 9)) {
            bytes.reset();
            try (var deflater = new Deflater(level);
                    var zlib = new DeflaterOutputStream(bytes, deflater)) {
                zlib.write(GELF.getBytes(UTF_8));
            }
            forms.add(bytes.toByteArray());
        }
        return forms;
    }
}
