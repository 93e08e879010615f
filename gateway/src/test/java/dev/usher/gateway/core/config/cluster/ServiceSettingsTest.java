package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceSettingsTest {

    private static final ServiceName HTTP = new ServiceName("http");
    private static final ServiceName GRPC = new ServiceName("otlp.grpc");

    /// The settings of services are in line 6.
    private static final String TEXT = """
            version: 1
            listeners:
              - {name: agents, address: "127.0.0.1:8080", target: {cluster: local, service: http}}
            clusters:
              - name: local
                services: SERVICES
                directors:
                  - {name: d1, address: 127.0.0.1, port: 8081, services: {http: 9001, otlp.grpc: 4317}}
                  - {name: d2, address: 127.0.0.1, port: 8083, services: {http: 9002}}
                  - {name: d3, address: 127.0.0.1, port: 8085, services: {http: 9003}}
            """;

    private final String authority = new TestCertificates().caPem();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {}                                               | AUTO  | false
                    {protocol: http1}                                | HTTP1 | false
                    {protocol: h2c}                                  | H2C   | false
                    {protocol: h2}                                   | H2    | true
                    {protocol: h2, tls: {enabled: true}}             | H2    | true
                    {tls: {enabled: true}}                           | AUTO  | true
                    {protocol: http1, tls: {enabled: true}}          | HTTP1 | true
                    {tls: {ca: null, server_name: null}}             | AUTO  | false
                    {tls: {enabled: false, ca: "${file:gone}"}}      | AUTO  | false
                    {tls: {enabled: false, server_name: a..b}}       | AUTO  | false
                    """)
    void tlsIsUsedWithH2OrWhenEnabled(String service, Protocol protocol, boolean tls) {
        var services = read("{http: " + service + "}");

        assertThat(services)
                .isEqualTo(Map.of(HTTP, new ServiceSettings(protocol, tls ? new ServiceSettings.Tls("", "") : null)));
    }

    @Test
    void onlyTheCertificatesOfACaFileAreKept() {
        TestCertificates.write(
                folder.resolve("ca.crt"), "Collectors, token: secret\n" + authority + authority + "\n\n");

        var services = read("{otlp.grpc: {protocol: h2, tls: {ca: '${file:ca.crt}', server_name: '[::1]'}}}");

        assertThat(services)
                .isEqualTo(Map.of(
                        GRPC, new ServiceSettings(Protocol.H2, new ServiceSettings.Tls(authority + authority, "::1"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {http: {protocol: h3}}                                     | 6:33: clusters[0].services.http.protocol: h3 (expected: auto, http1, h2c, h2)
                    {http: {protocol: h2, tls: {enabled: false}}}              | 6:52: clusters[0].services.http.tls.enabled: false (expected: true with protocol: h2; h2c is HTTP/2 without TLS)
                    {http: {protocol: h2c, tls: {enabled: true}}}              | 6:53: clusters[0].services.http.tls.enabled: true (expected: false with protocol: h2c; h2 is HTTP/2 with TLS)
                    {http: {port: 8080}}                                       | 6:23: clusters[0].services.http.port: unknown key (expected: protocol, tls, headers, path_prefix, query, host, traces, compression)
                    {http: 8080}                                               | 6:22: clusters[0].services.http: 8080 (expected: keys and values)
                    {http: {protocol: h2, tls: {cert: a}}}                     | 6:43: clusters[0].services.http.tls.cert: unknown key (expected: enabled, ca, server_name)
                    {http: {protocol: h2, tls: {ca: certs/ca.crt}}}            | 6:47: clusters[0].services.http.tls.ca: certs/ca.crt (expected: PEM; a file is given as ${file:certs/ca.crt})
                    {http: {protocol: h2, tls: {ca: "${file:ca.key}"}}}        | 6:47: clusters[0].services.http.tls.ca: unreadable (expected: 1..10 certificates in PEM)
                    {http: {protocol: h2, tls: {ca: "${file:many.crt}"}}}      | 6:47: clusters[0].services.http.tls.ca: 11 certificates (expected: 1..10 certificates in PEM)
                    {http: {protocol: h2, tls: {server_name: "a b"}}}          | 6:56: clusters[0].services.http.tls.server_name: "a b" (expected: an IP address or a host name)
                    {htp: {}}                                                  | 6:21: clusters[0].services.htp: no Director has this service (expected: http, otlp.grpc)
                    {-http: {}}                                                | 6:23: clusters[0].services.-http: not a service name (expected: 1 to 64 letters, digits, '-', '_' or '.', the first one a letter or digit)
                    """)
    void mistakesNamePositionKeyValueAndExpectation(String services, String mistake) {
        new TestCertificates().issue(folder, "ca", "localhost");
        TestCertificates.write(folder.resolve("many.crt"), authority.repeat(11));

        var thrown = catchThrowableOfType(ConfigException.class, () -> read(services));

        assertThat(thrown).hasMessage("1. gateway.yaml:" + mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {tls: {ca: "${file:ca.crt}"}}            | true to use ca and server_name
                    {protocol: http1, tls: {server_name: a}} | true to use ca and server_name
                    {tls: {enabled: null, server_name: a}}   | true to use ca and server_name
                    {protocol: h2c, tls: {server_name: a}}   | protocol: h2 to use ca and server_name
                    """)
    void tlsSettingsWithoutEnabledAreAMistake(String service, String expected) {
        var thrown = catchThrowableOfType(ConfigException.class, () -> read("{http: " + service + "}"));

        assertThat(thrown)
                .hasMessageEndingWith("http.tls.enabled: missing (expected: " + expected + ", or false for plaintext)");
    }

    @Test
    void aPrivateKeyBesideTheCertificatesIsRejected() throws IOException {
        var issued = new TestCertificates().issue(folder, "ca", "localhost");
        TestCertificates.write(folder.resolve("both.pem"), authority + Files.readString(issued.key()));

        var thrown = catchThrowableOfType(
                ConfigException.class, () -> read("{http: {protocol: h2, tls: {ca: '${file:both.pem}'}}}"));

        assertThat(thrown).hasMessageEndingWith("tls.ca: unreadable (expected: 1..10 certificates in PEM)");
    }

    @Test
    void servicesOfADirectorThatAreNoMapAreOneMistake() {
        var text = TEXT.replace("SERVICES", "{}").replace("{http: 9002}", "7");

        var thrown = catchThrowableOfType(
                ConfigException.class, () -> GatewayConfiguration.parse("gateway.yaml", text, folder, _ -> null));

        assertThat(thrown)
                .hasMessage("1. gateway.yaml:9:62: clusters[0].directors[1].services: 7 (expected: keys and values)");
    }

    @Test
    void theStoreKeepsAllSettings() {
        var services = new HashMap<ServiceName, ServiceSettings>();
        services.put(HTTP, ServiceSettings.DEFAULT);
        services.put(GRPC, new ServiceSettings(Protocol.H2, new ServiceSettings.Tls(authority, "collectors.internal")));
        services.put(new ServiceName("other"), new ServiceSettings(Protocol.AUTO, new ServiceSettings.Tls("", "")));
        var policies = withServices(services);

        var json = SampleSettings.stored(policies);

        assertThat(SampleSettings.parse(json.encode())).isEqualTo(policies);
    }

    @Test
    void healthChecksUseTheTlsOfTheCheckedService() {
        var tls = new ServiceSettings(Protocol.AUTO, new ServiceSettings.Tls("", ""));

        assertThat(withServices(Map.of(HTTP, tls)).healthCheckUsesTls()).isTrue();
        assertThat(withServices(Map.of(GRPC, tls)).healthCheckUsesTls()).isFalse();
        assertThat(withServices(Map.of(HTTP, ServiceSettings.DEFAULT)).healthCheckUsesTls())
                .isFalse();
        assertThat(SampleSettings.parse("""
                        {"health": {"check": "tcp"}, "services": {"http": {"protocol": "h2"}}}""").healthCheckUsesTls()).isFalse();
    }

    private static ClusterPolicies withServices(Map<ServiceName, ServiceSettings> services) {
        var defaults = ClusterPolicies.DEFAULTS;
        return new ClusterPolicies(defaults.balancing(), defaults.health(), defaults.retry(), services, null, null);
    }

    private Map<ServiceName, ServiceSettings> read(String services) {
        return GatewayConfiguration.parse("gateway.yaml", TEXT.replace("SERVICES", services), folder, _ -> null)
                .value()
                .clusters()
                .getFirst()
                .policies()
                .services();
    }
}
