package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.app.SidecarMain;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests sidecars with a wrong configuration: two for one Director, and one with another machine's address.
@Tag("full")
class DuplicateSidecarIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final LocalPorts ports = new LocalPorts();

    @TempDir
    private Path folder;

    @Test
    @Tag("soak")
    void aSidecarReportsASecondOneForItsDirector() {
        int firstPort = ports.findConsecutive(2);
        try (var first = sidecar("first", firstPort, ports.findConsecutive(2), "127.0.0.1")) {
            Eventually.holds(
                    "the first sidecar joined", LIMIT, () -> first.output().contains("joined"));
            try (var second = sidecar("second", ports.findConsecutive(2), firstPort, "127.0.0.1")) {
                Eventually.holds(
                        "the second sidecar joined",
                        LIMIT,
                        () -> second.output().contains("joined"));
                Eventually.holds(
                        "the first sidecar logs it", LIMIT, () -> first.output().contains("also reports for d1"));
            }
        }
    }

    @Test
    void anAddressOfAnotherMachineEndsWithExitCode1() {
        try (var sidecar = sidecar("wrong-address", ports.findConsecutive(2), ports.findConsecutive(2), "192.0.2.1")) {
            assertThat(sidecar.exitCode(60)).isEqualTo(1);
        }
    }

    /// Starts a sidecar of `d1`.
    ///
    /// @param peerPort coordination port of `d2`
    private JavaProcess sidecar(String name, int port, int peerPort, String address) {
        var file = folder.resolve(name + ".yaml");
        TestCertificates.write(file, """
                version: 1
                data_dir: %s
                cluster:
                  name: local
                  plaintext: accepted
                  directors:
                    - {name: d1, address: %s, port: %d, services: {http: 9}}
                    - {name: d2, address: 127.0.0.1, port: %d, services: {http: 9}}
                    - {name: d3, address: 127.0.0.1, port: %d, services: {http: 9}}
                probe: {service: http}
                """.formatted(name, address, port, peerPort, ports.findConsecutive(2)));
        return JavaProcess.start(
                folder.resolve(name + ".log"),
                JavaProcess.SMALL_JVM_FLAGS,
                SidecarMain.class,
                file.toString(),
                "--director",
                "d1");
    }
}
