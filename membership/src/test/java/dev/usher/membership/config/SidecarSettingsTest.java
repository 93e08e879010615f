package dev.usher.membership.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SidecarSettingsTest {

    private static final Path FILE = Path.of("sidecar.yaml");
    private static final String MINIMAL = """
            version: 1
            data_dir: data
            cluster:
              name: quickstart
              directors:
                - {name: director-1, address: 127.0.0.1}
                - {name: director-2, address: 127.0.0.1, port: 8083}
                - {name: director-3, address: 127.0.0.1, port: 8085, services: {http: 9003}}
            probe: {port: 9001}
            """;

    @Test
    void readsTheDocumentedFile() {
        var loaded = SidecarSettings.read(Path.of("../config/sidecar.yaml"));

        var settings = loaded.value();
        var cluster = requireNonNull(settings.cluster());
        assertThat(cluster.name()).isEqualTo("eu-west");
        assertThat(cluster.revision()).isEqualTo(7);
        assertThat(cluster.directors()).hasSize(3);
        assertThat(settings.dataDir()).endsWithRaw(Path.of("config/data"));
        assertThat(settings.drainTimeout()).isZero();
        assertThat(settings.gateways()).isEmpty();
        assertThat(cluster.directors().getFirst())
                .isEqualTo(new SidecarConfigDirectorEntry(
                        "director-1", "10.0.0.11", 8081, Map.of("http", 8080, "otlp_grpc", 4317)));
        assertThat(settings.directorVersionSource())
                .isEqualTo(new DirectorVersionSettings(null, List.of("/opt/director/bin/director", "--version")));
        assertThat(loaded.warnings()).singleElement().asString().contains("plaintext: accepted");
    }

    @Test
    void documentedDefaultsAreTheOnesInTheCode() {
        var documented =
                SidecarSettings.read(Path.of("../config/sidecar.yaml")).value().probe();

        var defaults = requireNonNull(parse(MINIMAL).value().probe());

        assertThat(defaults).usingRecursiveComparison().ignoringFields("port").isEqualTo(documented);
        assertThat(defaults.interval()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void reportsAllMistakesAtOnce() {
        var wrong = MINIMAL.replace("name: quickstart", "name: -x")
                        .replace("port: 8083", "port: 70000")
                        .replace("{port: 9001}", "{check: tls, interval: 5}")
                + "update: {driver: command}\nnonsense: 1\n";

        assertThatThrownBy(() -> parse(wrong))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("cluster.name: -x (expected: 1 to 64 letters")
                .hasMessageContaining("cluster.directors[1].port: 70000 (expected: 1..65534)")
                .hasMessageContaining("probe.check: tls is not supported yet")
                .hasMessageContaining("probe.port: neither port nor service (expected: exactly one of them)")
                .hasMessageContaining("probe.interval: 5 (expected: ")
                .hasMessageContaining("update.command: missing")
                .hasMessageContaining("nonsense: unknown key");
    }

    @Test
    void updateDriversHaveDefaultsAndMustBeVerifiable() {
        var settings = parse(MINIMAL + "update: {driver: release_dir, directory: /opt/d, run: [bin/d]}")
                .value();

        assertThat(settings.update())
                .isEqualTo(new UpdateDriverSettings.ReleaseDirectory(
                        Path.of("/opt/d"),
                        List.of("bin/d"),
                        Duration.ofSeconds(30),
                        UpdateDriverSettings.Restart.ALWAYS));
        assertThatThrownBy(() -> parse(MINIMAL + "update: {driver: command, command: [up]}"))
                .hasMessageContaining("update.command: [up] (expected: {version}")
                .hasMessageContaining("version_of_director: no command");
    }

    @Test
    void aProbeOverTcpHasNoTls() {
        var overTls = MINIMAL.replace("{port: 9001}", "{port: 9001, tls: true}");

        assertThat(parse(overTls).value().probe()).returns(true, ProbeSettings::tls);
        assertThatThrownBy(() -> parse(overTls.replace("{port: 9001", "{check: tcp, port: 9001")))
                .hasMessageContaining("probe.tls: has no effect (expected: absent, or check: http or grpc)");
    }

    @Test
    void aProbedServiceMustExistOnAllDirectors() {
        var oneHasService = MINIMAL.replace("{port: 9001}", "{service: http}");
        var allHaveService = oneHasService
                .replace("address: 127.0.0.1}", "address: 127.0.0.1, services: {http: 9001}}")
                .replace("port: 8083}", "port: 8083, services: {http: 9002}}");

        var settings = parse(allHaveService).value();

        var probe = requireNonNull(settings.probe());
        assertThat(requireNonNull(settings.cluster()).directors().stream().map(probe::portOf))
                .containsExactly(9001, 9002, 9003);
        assertThatThrownBy(() -> parse(oneHasService))
                .hasMessageContaining(
                        "probe: service http (expected: a service of every Director; director-1 does not have it)");
        assertThatThrownBy(() -> parse(allHaveService.replace("{service: http}", "{service: http, port: 1}")))
                .hasMessageContaining("probe.port: port and service (expected: exactly one of them)");
    }

    @Test
    void offLoopbackPlaintextMustBeAccepted() {
        var remote = MINIMAL.replace("address: 127.0.0.1}", "address: 10.0.0.11}");

        assertThatThrownBy(() -> parse(remote)).hasMessageContaining("cluster.plaintext: missing (expected: accepted");
        assertThat(parse(remote.replace("name: quickstart", "name: quickstart\n  plaintext: accepted"))
                        .warnings())
                .hasSize(1);
    }

    @Test
    void tlsNeedsACertificateAndItsOwnKey() {
        var keys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var other = TestMeshAuthority.selfSigned("CN=cluster", "EC");

        assertThat(Objects.requireNonNull(parse(withTls(keys, keys, "")).value().cluster())
                        .security())
                .isInstanceOfSatisfying(
                        SidecarToSidecarEncryption.MutualTls.class,
                        mesh -> assertThat(mesh.keys().chain()).isEqualTo(keys.chain()));
        assertThatThrownBy(() -> parse(withTls(keys, other, "")))
                .hasMessageContaining(
                        "cluster.tls.private_key: this key does not belong to the certificate (expected: the");
        assertThatThrownBy(() -> parse(MINIMAL.replace("quickstart", "quickstart\n  tls: {enabled: true}")))
                .hasMessageContaining("cluster.tls.certificate: missing")
                .hasMessageContaining("cluster.tls.private_key: missing");
    }

    @Test
    void aSecondCertificateCanBeTrusted() {
        var keys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var other = TestMeshAuthority.selfSigned("CN=cluster", "EC").chain();
        var file = withTls(keys, keys, "");
        var privateKeyLine = "\n    private_key: ";

        var cluster = parse(file.replace(
                        privateKeyLine,
                        "\n    also_trusted: " + quoted(TestMeshAuthority.pem(other.getFirst())) + privateKeyLine))
                .value()
                .cluster();

        assertThat(Objects.requireNonNull(cluster).security())
                .isInstanceOfSatisfying(
                        SidecarToSidecarEncryption.MutualTls.class,
                        mesh -> assertThat(mesh.keys().alsoTrusted()).isEqualTo(other));
        assertThatThrownBy(() -> parse(file.replace(privateKeyLine, "\n    also_trusted: nothing" + privateKeyLine)))
                .hasMessageContaining("cluster.tls.also_trusted: unreadable (expected: certificates in PEM)");
    }

    @Tag("full")
    @Test
    void tlsNeedsNeitherLoopbackNorASecondPort() {
        var keys = TestMeshAuthority.selfSigned("CN=cluster", "RSA");
        var remote = withTls(keys, keys, "").replace("127.0.0.1", "10.0.0.1");

        assertThat(parse(remote).warnings()).isEmpty();
    }

    @Test
    void withACaTheCertificateMustNameTheDirector() {
        var authority = new TestMeshAuthority();
        var ca = TestMeshAuthority.pem(authority.certificate());
        var first = authority.director("quickstart", "director-1");
        var file = Path.of("sidecar.yaml");

        var settings = parse(withTls(first, first, ca)).value();

        assertThat(settings.resolveOwnDirector(file, "director-1", _ -> true)).isEqualTo("director-1");
        assertThatThrownBy(() -> settings.resolveOwnDirector(file, "director-2", _ -> true))
                .hasMessageContaining("cluster.tls.certificate: usher://quickstart/director/director-1"
                        + " (expected: usher://quickstart/director/director-2)");
        var selfSigned = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        assertThatThrownBy(() -> parse(withTls(selfSigned, selfSigned, ca)))
                .hasMessageContaining("cluster.tls.certificate: not signed by ca");
    }

    private static String withTls(MeshCredentials certificate, MeshCredentials key, String ca) {
        return MINIMAL.replace(
                "name: quickstart",
                "name: quickstart\n  tls:\n    enabled: true\n    certificate: "
                        + quoted(TestMeshAuthority.pem(certificate.chain().getFirst())) + "\n    private_key: "
                        + quoted(TestMeshAuthority.pem(key.key())) + (ca.isEmpty() ? "" : "\n    ca: " + quoted(ca)));
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\n", "\\n") + "\"";
    }

    @Test
    void directorsAreOddInNumberWithUniqueNamesAndPorts() {
        var two = MINIMAL.replaceFirst("    - \\{name: director-3.*\n", "");
        var sameName = MINIMAL.replace("director-2", "director-1");
        var adjacent = MINIMAL.replace("8083", "8082");

        assertThatThrownBy(() -> parse(two))
                .hasMessageContaining("cluster.directors: 2 valid Directors (expected: an odd");
        assertThatThrownBy(() -> parse(sameName)).hasMessageContaining("name director-1 twice");
        assertThatThrownBy(() -> parse(adjacent))
                .hasMessageContaining("port 8082 of 127.0.0.1 used by director-1 and director-2");
    }

    @Test
    void theVersionComesFromTheFileOrACommand() {
        assertThat(parse(MINIMAL).value().directorVersionSource())
                .isEqualTo(new DirectorVersionSettings(null, List.of()));
        assertThat(parse(MINIMAL + "version_of_director: {version: \"2.5.0\"}\n")
                        .value()
                        .directorVersionSource())
                .isEqualTo(new DirectorVersionSettings("2.5.0", List.of()));
        assertThatThrownBy(() -> parse(MINIMAL + "version_of_director: {version: a, command: [b]}\n"))
                .hasMessageContaining("version_of_director.version: a together with command");
        assertThatThrownBy(() -> parse(MINIMAL + "version_of_director: {command: []}\n"))
                .hasMessageContaining("version_of_director.command: empty");
    }

    @Test
    void theCommandLineNamesTheDirectorBeforeFileAndAddress() {
        var named = parse(MINIMAL + "director: director-2\n").value();
        var unnamed = parse(MINIMAL.replaceFirst("127.0.0.1", "127.0.0.9")).value();

        assertThat(unnamed.resolveOwnDirector(FILE, "127.0.0.9", _ -> true)).isEqualTo("director-1");
        assertThat(named.resolveOwnDirector(FILE, "director-3", _ -> true)).isEqualTo("director-3");
        assertThat(named.resolveOwnDirector(FILE, null, _ -> true)).isEqualTo("director-2");
        assertThat(unnamed.resolveOwnDirector(FILE, null, "127.0.0.9"::equals)).isEqualTo("director-1");
    }

    @Test
    void readsGatewaysWithAddressAndCa(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "");
        var gateways = "gateways: [{address: \"gateway-1:8482\", ca_file: ca.crt}, {address: \"[::1]:8482\", ca_file:"
                + " ca.crt}]\nenrolment_key: usher-key\nshutdown: {drain_timeout: 30s}\n";

        var settings = parse(folder, MINIMAL + gateways).value();

        assertThat(settings.gateways())
                .containsExactly(
                        new GatewayAddress("gateway-1", 8482, folder.resolve("ca.crt")),
                        new GatewayAddress("::1", 8482, folder.resolve("ca.crt")));
        assertThat(settings.gateways().getLast().address()).isEqualTo("[::1]:8482");
        assertThat(settings.enrolmentKey()).isEqualTo(new SecretText("usher-key"));
        assertThat(settings.drainTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(settings.dataDir()).isEqualTo(folder.resolve("data"));
        assertThat(settings.toString()).doesNotContain("usher-key");
        assertThatThrownBy(() -> parse(folder, MINIMAL + gateways.replace("[::1]", "gateway-1")))
                .hasMessageContaining("gateways: gateway-1:8482 twice (expected: each gateway once)");
        assertThatThrownBy(() -> parse(folder, MINIMAL + gateways.replace(":8482", ":84820")))
                .hasMessageContaining("gateways[0].address: \"gateway-1:84820\" (expected: host:port");
        assertThat(parse(folder, MINIMAL + gateways.replace("usher-key", "${file:used.key}"))
                        .value()
                        .enrolmentKey())
                .isNull();
        assertThatThrownBy(() -> parse(folder, MINIMAL + "enrolment_key: a\n"))
                .hasMessageContaining(
                        "enrolment_key: has no effect without gateways (expected: gateways, or no enrolment_key)");
    }

    @Test
    void aFileWithoutAClusterMakesAManagedSidecar(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "");
        var managed = """
                version: 1
                data_dir: data
                gateways: [{address: "gateway-1:8482", ca_file: ca.crt}]
                """;

        var settings = parse(folder, managed + "director: director-7\n").value();

        assertThat(settings.managed()).isTrue();
        assertThat(settings.probe()).isNull();
        assertThat(settings.resolveOwnDirector(FILE, null, _ -> true)).isEqualTo("director-7");
        assertThatThrownBy(() -> parse(folder, managed).value().resolveOwnDirector(FILE, null, _ -> true))
                .hasMessageContaining("director: missing (expected: the name of the sidecar's Director");
        assertThatThrownBy(() -> parse(folder, managed.replaceFirst("gateways.*\n", "")))
                .hasMessageContaining("gateways: missing (expected: at least one gateway, or a cluster)");
        assertThatThrownBy(() -> parse(folder, managed.replaceFirst("data_dir.*\n", "")))
                .hasMessageContaining("data_dir: missing (expected: a path)");
        assertThatThrownBy(() -> parse(folder, managed + "probe: {service: http}\n"))
                .hasMessageContaining("probe: service http (expected: port");
    }

    @Test
    void anAmbiguousDirectorIsAMistake() {
        var settings = parse(MINIMAL).value();

        assertThatThrownBy(() -> settings.resolveOwnDirector(FILE, null, _ -> true))
                .hasMessageContaining(
                        "director: missing, and the addresses of director-1, director-2, director-3 all belong");
        assertThatThrownBy(() -> settings.resolveOwnDirector(FILE, null, _ -> false))
                .hasMessageContaining("no Director's address belongs to this machine");
        assertThatThrownBy(() -> settings.resolveOwnDirector(FILE, "director-9", _ -> true))
                .hasMessageContaining(
                        "director: director-9 (expected: one of director-1, director-2, director-3, here or with --director)");
        assertThatThrownBy(() -> parse(MINIMAL + "director: director-9\n"))
                .hasMessageContaining("director: director-9 (expected: one of director-1, director-2, director-3)");
    }

    private static LoadedConfig<SidecarSettings> parse(String text) {
        return parse(Path.of("."), text);
    }

    private static LoadedConfig<SidecarSettings> parse(Path folder, String text) {
        return ConfigReader.parseYaml("sidecar.yaml", text, folder, _ -> null, SidecarSettings.KEYS::read);
    }
}
