package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("soak")
class IdleFootprintIT {

    private static final String OPTIONAL_LIBRARIES = "com.hazelcast|org.(flywaydb|bouncycastle|sqlite|postgresql)";

    /// Java links all classes of an AOT cache, used or not, so those of the store come with the cache.
    @ParameterizedTest
    @CsvSource({"off, " + OPTIONAL_LIBRARIES, "auto, org.bouncycastle|com.hazelcast.internal"})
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
