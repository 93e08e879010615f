package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.channel.ControlChannelClientSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The control channel of a whole gateway process, with the real client.
@Tag("full")
class ControlChannelProcessIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int BAD_CONFIGURATION = 78;

    @TempDir
    Path folder = Path.of("");

    @Test
    @Tag("soak")
    void aSidecarEnrolsIsListedAndReceivesADrain() {
        var ports = new LocalPorts();
        int controlPort = ports.findFree();
        var certificate = new TestCertificates().issue(folder, "control", "127.0.0.1");
        try (var one = StubDirector.answering("director-1");
                var two = StubDirector.answering("director-2");
                var three = StubDirector.answering("director-3");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", yaml(ports, controlPort, one, two, three))) {
            gateway.awaitReady();
            assertThat(gateway.runCommand("enrolment-key", "director-2")).isZero();
            assertThat(gateway.runCommand("enrolment-key", "director-9")).isEqualTo(1);
            var created = gateway.adminApi().post("/api/v1/directors/director-1/enrolment-key", "");
            assertThat(created.status()).isEqualTo(201);
            assertThat(gateway.adminApi().director("director-1").getString("connection"))
                    .isEqualTo("not_connected");

            try (var sidecar = RecordingSidecar.withGateways(
                    "director-1",
                    folder,
                    created.json().getString("enrolment_key"),
                    List.of(new ControlChannelClientSettings.GatewayAddress(
                            "127.0.0.1", controlPort, certificate.certificate())))) {
                Eventually.holds(
                        "connected",
                        TIMEOUT,
                        () -> "connected"
                                .equals(gateway.adminApi()
                                        .director("director-1")
                                        .getString("connection")));
                sidecar.changeStatus(status -> status.setConfigRevision(6));
                Eventually.holds(
                        "its revision",
                        TIMEOUT,
                        () -> gateway.adminApi()
                                .director("director-1")
                                .getLong("config_revision", 0L)
                                .equals(6L));
                assertThat(gateway.adminApi()
                                .get("/api/v1/clusters/eu-west")
                                .json()
                                .getBoolean("drift"))
                        .isTrue();

                var drained = gateway.adminApi().post("/api/v1/directors/director-1/drain", "{}");

                assertThat(drained.json().getString("sidecar")).isEqualTo("told");
                assertThat(sidecar.directives.getFirst().hasDrain()).isTrue();
                Eventually.holds(
                        "a heartbeat with out_of_rotation",
                        TIMEOUT,
                        () -> sidecar.heartbeats.getLast().getOutOfRotation());
                var undrained = gateway.adminApi().post("/api/v1/directors/director-1/undrain", "");
                assertThat(undrained.json().getString("sidecar")).isEqualTo("told");
                var other = gateway.adminApi().post("/api/v1/directors/director-2/drain", "{}");
                assertThat(other.json().getString("sidecar")).isEqualTo("not_connected");
            }
        }
    }

    @Test
    @Tag("soak")
    void aNewCertificateIsServedAndStreamsStayOpen() throws IOException {
        var ports = new LocalPorts();
        int controlPort = ports.findFree();
        var authority = new TestCertificates();
        var first = authority.issue(folder, "control", "127.0.0.1");
        var trusted = folder.resolve("authority.crt");
        TestCertificates.write(trusted, authority.caPem());
        try (var one = StubDirector.answering("director-1");
                var two = StubDirector.answering("director-2");
                var three = StubDirector.answering("director-3");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", yaml(ports, controlPort, one, two, three))) {
            gateway.awaitReady();
            try (var sidecar = sidecar("director-1", gateway, controlPort, trusted)) {
                sidecar.awaitConnected("127.0.0.1:" + controlPort);
                assertThat(authority.servedCertificate(controlPort)).isEqualTo(first.leaf());

                var other = authority.issue(folder, "stranger", "127.0.0.1");
                Files.copy(other.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);
                Eventually.holds(
                        "the mistake is logged",
                        TIMEOUT,
                        () -> gateway.process()
                                .output()
                                .contains("control: certificates not reloaded, the old ones stay in use: "
                                        + first.key()));
                assertThat(authority.servedCertificate(controlPort)).isEqualTo(first.leaf());

                var end = Instant.parse("2090-01-01T00:00:00Z");
                var second = authority.issue(folder, "control", "EC", end, "127.0.0.1");
                Eventually.holds(
                        "the new one is served",
                        TIMEOUT,
                        () -> authority.servedCertificate(controlPort).equals(second.leaf()));
                assertThat(gateway.adminApi()
                                .metric("usher_tls_certificate_not_after_seconds{certificate=\"" + first.certificate()
                                        + "\"}"))
                        .isEqualTo((double) end.getEpochSecond());
                Eventually.holds(
                        "it is logged",
                        TIMEOUT,
                        () -> gateway.process().output().contains("control: certificates reloaded"));

                try (var later = sidecar("director-2", gateway, controlPort, trusted)) {
                    later.awaitConnected("127.0.0.1:" + controlPort);
                }
                assertThat(sidecar.goodbyes).isEmpty();
                assertThat(gateway.process().output())
                        .doesNotContain("sidecar of director-1 at 127.0.0.1 disconnected");
            }
        }
    }

    @Test
    void aKeyOfAnotherCertificatePreventsTheStart() throws IOException {
        var ports = new LocalPorts();
        var authority = new TestCertificates();
        var certificate = authority.issue(folder, "control", "127.0.0.1");
        var other = authority.issue(folder, "stranger", "127.0.0.1");
        Files.copy(other.key(), certificate.key(), StandardCopyOption.REPLACE_EXISTING);
        try (var one = StubDirector.answering("director-1");
                var two = StubDirector.answering("director-2");
                var three = StubDirector.answering("director-3");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", yaml(ports, ports.findFree(), one, two, three))) {

            assertThat(gateway.process().exitCode(60)).isEqualTo(BAD_CONFIGURATION);

            assertThat(gateway.process().output())
                    .contains(certificate.key() + ": not the key of the certificate (expected: the key of "
                            + certificate.certificate() + ")");
        }
    }

    private RecordingSidecar sidecar(String director, GatewayProcess gateway, int controlPort, Path trusted) {
        var created = gateway.adminApi().post("/api/v1/directors/" + director + "/enrolment-key", "");
        return RecordingSidecar.withGateways(
                director,
                folder,
                created.json().getString("enrolment_key"),
                List.of(new ControlChannelClientSettings.GatewayAddress("127.0.0.1", controlPort, trusted)));
    }

    private static String yaml(LocalPorts ports, int controlPort, StubDirector... directors) {
        var yaml = new StringBuilder("""
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                store: {}
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: eu-west, service: http}}
                clusters:
                  - name: eu-west
                    revision: 7
                    health: {check: tcp}
                    directors:
                """.formatted(controlPort, ports.findFree()));
        for (var director : directors) {
            yaml.append("      - {name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}\n"
                    .formatted(director.name(), ports.findConsecutive(2), director.port()));
        }
        return yaml.toString();
    }
}
