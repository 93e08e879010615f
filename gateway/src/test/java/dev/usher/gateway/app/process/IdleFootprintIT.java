package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class IdleFootprintIT {

    private static final String OPTIONAL_LIBRARIES = "com.hazelcast|org.(flywaydb|bouncycastle|sqlite|postgresql)";

    @Test
    void onlyPagesWithinTheGivenBytesAreDiscarded() {
        var bytes = new byte[300_000];
        Arrays.fill(bytes, (byte) 1);

        // A collection at the wrong moment makes Linux refuse.
        Eventually.holds("pages are discarded", Duration.ofSeconds(30), () -> {
            ResidentPages.discard(MemorySegment.ofArray(bytes).asSlice(1, bytes.length - 2));
            return bytes[bytes.length / 2] == 0;
        });

        assertThat(bytes).startsWith(1).endsWith(1);
    }

    @Test
    void theLeanCacheHasTheDataPlaneAndNoOptionalLibrary(@TempDir Path folder) throws IOException {
        var log = folder.resolve("classes.log");
        var command = List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS=-Xlog:class+load:file=" + log,
                Path.of("bin/usher").toAbsolutePath().toString(),
                "gateway",
                "--help");

        try (var process = JavaProcess.startCommand(folder.resolve("output.log"), command)) {
            assertThat(process.exitCode(60)).isZero();
        }

        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.contains(".Http2DownstreamHandler source: shared"))
                .filteredOn(Pattern.compile(" (" + OPTIONAL_LIBRARIES + ")").asPredicate())
                .isEmpty();
    }

    /// Java links all classes of an AOT cache, used or not, so only Bouncy Castle stays out with that of all services.
    @ParameterizedTest
    @CsvSource({"off, " + OPTIONAL_LIBRARIES, "auto, org.bouncycastle"})
    void librariesThatTheFileDoesNotNeedAreNotRead(String cacheMode, String packages, @TempDir Path folder)
            throws IOException {
        var ports = new LocalPorts();
        new TestCertificates().issue(folder, "server", "localhost");
        var log = folder.resolve("classes.log");
        var yaml = """
                listeners:
                  - name: in
                    address: 127.0.0.1:0
                    tls: {certificates: [{cert_file: server.crt, key_file: server.key}]}
                    target: {cluster: c, service: http}
                clusters:
                  - name: c
                    type: pool
                    directors: [{name: d, address: 127.0.0.1, services: {http: %d}}]
                    health: {check: tcp, service: http}
                """.formatted(ports.findFree());
        var environment = Map.of("JDK_JAVA_OPTIONS", "-XX:AOTMode=" + cacheMode + " -Xlog:class+load:file=" + log);

        try (var gateway = GatewayProcess.startNamed("it", folder, ports, "{ready_delay: 0s}", yaml, environment)) {
            gateway.awaitReady();

            assertThat(Files.readAllLines(log))
                    .isNotEmpty()
                    .filteredOn(Pattern.compile(" (" + packages + ")").asPredicate())
                    .isEmpty();
        }
    }
}
