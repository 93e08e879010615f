package dev.usher.gateway.deployment;

import static dev.usher.gateway.deployment.RenderedChart.CHART;
import static dev.usher.gateway.deployment.RenderedChart.CONTAINER;
import static dev.usher.gateway.deployment.RenderedChart.POD;
import static dev.usher.gateway.deployment.RenderedChart.at;
import static dev.usher.gateway.deployment.RenderedChart.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Tests what Helm makes of the chart with `store.enabled=false`. `docker/kubernetes/test/check` runs it on a node.
@Tag("soak")
class HelmChartWithoutStoreIT {
    private static final String REQUIRED_VALUES =
            "{store: {enabled: false}, directors: {enabled: false}, pool: {discover: collectors.monitoring.svc}}";

    /// The words that the tests' values use in place of longer texts.
    private static final Map<String, String> ABBREVIATIONS = Map.of(
            "TOKEN", "{name: agents, digest: 'sha256:" + "ab".repeat(32) + "', expires: 2099-01-01T00:00:00Z}",
            "SYSLOG",
                    "name: s, protocol: syslog, address: ':5514', token: not_required, target: {cluster: main, service: otlp_http}",
            "HTTP", "name: h, address: ':8080', target: {cluster: main, service: otlp_http}",
            "PUBLIC", "services: {tcp: {type: LoadBalancer}}");

    @TempDir
    private Path folder = Path.of("");

    @Test
    void threeValuesGiveTwoGatewaysBehindAClusterIpService() throws IOException {
        var chart = render("{}");

        assertThat(chart.kindsAndNames())
                .containsExactlyInAnyOrder(
                        "ConfigMap/usher-gateway",
                        "Secret/usher-metrics",
                        "Deployment/usher",
                        "Service/usher",
                        "PodDisruptionBudget/usher");
        var gateways = chart.manifest("Deployment", "usher");
        var service = chart.manifest("Service", "usher");
        assertThat(at(gateways, "/spec/replicas")).isEqualTo(2);
        assertThat(at(gateways, POD + "/volumes").toString())
                .containsOnlyOnce("secret")
                .doesNotContain("persistentVolumeClaim");
        assertThat(at(service, "/spec/type")).isEqualTo("ClusterIP");
        assertThat(at(service, "/spec/selector")).isEqualTo(at(gateways, "/spec/template/metadata/labels"));
        assertThat(ports(service)).containsExactly("otlp-grpc 4317", "otlp-http 4318");
        assertThat(load(chart).store()).isNull();
        assertThat(load(chart).gateway().notReadyPeriod()).isPositive();
        assertThat(at(file(chart), "/clusters/0/discover/dns")).isEqualTo("collectors.monitoring.svc");
    }

    /// These schemas lack the autoscaler, which `docker/kubernetes/test/check` gives to a real API server.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{tls: {secretName: '123'}, pool: {tokens: [TOKEN]}, PUBLIC}",
                "gateway: {volumeSize: 1Gi, config: {listeners: [{SYSLOG, spool: {size: 256MiB}}]}}"
            })
    void everyManifestFitsItsSchema(String values) throws IOException {
        var schemas = new KubernetesSchemas();

        assertThat(render(values).manifests())
                .isNotEmpty()
                .allSatisfy(manifest -> assertThat(schemas.mistakes(manifest)).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "usher-eu, usher-eu",
        "1.edge, usher-1-edge",
        "a-name-of-fifty-three-characters-is-the-longest-one-a, usher-a-name-of-fifty-three-characters-is-t-"
    })
    void anotherReleaseInTheNamespaceHasOtherNamesAndOtherPods(String release, String name) throws IOException {
        var first = render("serviceMonitor: {enabled: true}");

        var second = renderRelease(release, "serviceMonitor: {enabled: true}");

        assertThat(second.kindsAndNames()).doesNotContainAnyElementsOf(first.kindsAndNames());
        assertThat(second.manifests())
                .extracting(each -> (String) at(each, "/metadata/name"))
                .allSatisfy(each -> assertThat(each).startsWith(name).matches("[a-z][-a-z0-9]{0,62}"));
        assertThat(second.manifests())
                .filteredOn(each -> each.containsKey("spec"))
                .allSatisfy(each -> assertThat(at(each, "/spec/selector").toString())
                        .contains("\"app.kubernetes.io/instance\":\"" + release + "\""));
    }

    @Test
    void collectorsWithoutGrpcGetNeitherItsListenerNorItsHealthCheck() throws IOException {
        var chart = render("pool: {services: {otlp_grpc: null, otlp_http: 14318}}");

        assertThat(ports(chart.manifest("Service", "usher"))).containsExactly("otlp-http 4318");
        assertThat(at(file(chart), "/clusters/0/discover/services")).isEqualTo(JsonObject.of("otlp_http", 14318));
        assertThat(load(chart).clusters().getFirst().policies().health().service())
                .hasToString("otlp_http");
    }

    @ParameterizedTest
    @MethodSource("poolValuesOfTheManual")
    void aPoolValueOfTheManualGivesAFileThatTheGatewayLoads(String values) throws IOException {
        assertThat(load(render(values)).clusters()).hasSize(1);
    }

    /// Returns the values that the manual writes as `pool.KEY: {...}`, each as the text of a values file.
    static List<String> poolValuesOfTheManual() throws IOException {
        return Pattern.compile("`pool\\.(\\w+: \\{[^`]*})`")
                .matcher(Files.readString(Path.of("../docs/install/kubernetes.md")))
                .results()
                .map(value -> "pool: {" + value.group(1) + "}")
                .toList();
    }

    @Test
    void everyListenerTakesItsCertificateFromAMountThatFollowsRenewals() throws IOException {
        mountCertificate();

        var chart = render("tls: {secretName: issued}");

        var gateways = chart.manifest("Deployment", "usher");
        assertThat(load(chart).listeners()).hasSize(2);
        assertThat(objects(file(chart), "/listeners").map(each -> at(each, "/tls/certificates/0/cert_file")))
                .containsExactly("tls.crt", "tls.crt");
        assertThat(at(gateways, POD + "/volumes/0/projected/sources/1/secret/name"))
                .isEqualTo("issued");
        assertThat(objects(gateways, CONTAINER + "/volumeMounts")).noneMatch(mount -> mount.containsKey("subPath"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[10.0.0.0/8, '::1']", "'10.0.0.0/8, ::1'", "[' 10.0.0.0/8', '', '::1']"})
    void tokensAndTheAllowListAreEnforcedBesideThePoolsOtherSettings(String sources) throws IOException {
        mountCertificate();

        var chart = render("""
                tls: {secretName: issued}
                pool: {tokens: [TOKEN], allow: %s, config: {access: {deny: [10.1.2.3]}}}
                """.formatted(sources));

        var access = (JsonObject) at(file(chart), "/clusters/0/access");
        assertThat(access.getJsonObject("restriction"))
                .isEqualTo(JsonObject.of("enabled", true, "sources", JsonArray.of("10.0.0.0/8", "::1")));
        assertThat(access.getJsonArray("deny")).containsExactly("10.1.2.3");
        assertThat(at(access, "/tokens/enabled")).isEqualTo(true);
        assertThat(load(chart).clusters().getFirst().access().tokens().list()).hasSize(1);
    }

    @Test
    void anAutoscalerTakesThePlaceOfTheNumberOfReplicas() throws IOException {
        var chart = render("autoscaling: {enabled: true, maxReplicas: 7}");

        var autoscaler = chart.manifest("HorizontalPodAutoscaler", "usher");
        var target = chart.manifest((String) at(autoscaler, "/spec/scaleTargetRef/kind"), (String)
                at(autoscaler, "/spec/scaleTargetRef/name"));
        assertThat(target.getJsonObject("spec").fieldNames()).doesNotContain("replicas");
        assertThat(at(autoscaler, "/spec/minReplicas")).isEqualTo(2);
        assertThat(at(autoscaler, "/spec/maxReplicas")).isEqualTo(7);
    }

    @Test
    void aServiceMonitorScrapesEachGatewayAsTheJobThatTheAlertsExpect() throws IOException {
        var chart = render("serviceMonitor: {enabled: true, labels: {scrape: true}}");

        var monitor = chart.manifest("ServiceMonitor", "usher");
        var service = chart.manifest("Service", "usher-metrics");
        assertThat(at(monitor, "/metadata/labels/scrape")).isEqualTo("true");
        assertThat(at(monitor, "/spec/selector/matchLabels")).isEqualTo(at(service, "/metadata/labels"));
        assertThat(ports(service)).containsExactly(at(monitor, "/spec/endpoints/0/port") + " 9464");
        assertThat(Path.of("../docker/prometheus/alerts.yaml"))
                .content()
                .contains("job=\"" + at(monitor, "/spec/endpoints/0/relabelings/0/replacement") + "\"");
    }

    @Test
    void theGatewaysAndTheServiceMonitorShareAToken() throws IOException {
        var chart = render("serviceMonitor: {enabled: true}");

        var credentials = "/spec/endpoints/0/authorization/credentials/";
        var monitor = chart.manifest("ServiceMonitor", "usher");
        var secret = (String) at(monitor, credentials + "name");
        var key = (String) at(monitor, credentials + "key");
        assertThat((String) at(chart.manifest("Secret", secret), "/data/" + key))
                .hasSize(44);
        assertThat(at(chart.manifest("Deployment", "usher"), POD + "/volumes/0/projected/sources/1/secret/name"))
                .isEqualTo(secret);
        assertThat(at(file(chart), "/metrics/token_file")).isEqualTo(key);
    }

    @Test
    void aMetricsAddressOfTheValuesStaysOpen() throws IOException {
        var chart = render("{serviceMonitor: {enabled: true}, gateway: {config: {metrics: {address: ':9464'}}}}");

        assertThat(chart.manifests().toString()).doesNotContain("metrics-token");
    }

    @Test
    void aVolumeMakesTheGatewaysAStatefulSetThatCanSpool() throws IOException {
        var chart = render("gateway: {volumeSize: 2Gi, config: {listeners: [{SYSLOG, spool: {size: 1GiB}}]}}");

        var gateways = chart.manifest("StatefulSet", "usher");
        assertThat(at(gateways, "/spec/volumeClaimTemplates/0/spec/resources/requests/storage"))
                .isEqualTo("2Gi");
        assertThat(objects(gateways, POD + "/volumes").map(each -> each.getString("name")))
                .doesNotContain("data");
        assertThat(load(chart).listeners()).hasSize(1);
    }

    @Test
    void aNewInstallationThatCanSpoolGetsAVolume() throws IOException {
        var chart = render("gateway: {config: {listeners: [{HTTP}, {SYSLOG}]}}");

        assertThat(at(chart.manifest("StatefulSet", "usher"), "/spec/volumeClaimTemplates/0/spec/resources/requests"))
                .isEqualTo(JsonObject.of("storage", "1Gi"));
        assertThat(at(file(chart), "/listeners/1/spool/size")).isEqualTo("535MiB");
        assertThat(load(chart).listeners()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: UDP                                   | {size=535MiB}
            protocol: udp, session: none, spool: null       | {size=535MiB}
            protocol: flow, source_address: none            | {size=535MiB}
            protocol: tcp, framing: octet_counted           | {size=535MiB}
            protocol: syslog, spool: on                     | {size=535MiB}
            protocol: syslog, spool: {size: 5MiB}           | {size=5MiB}
            protocol: syslog, spool: off                    | false
            protocol: udp, spool: "off"                     | off
            protocol: udp, session: request_reply           | null
            protocol: tcp, framing: none                    | null
            protocol: tcp                                   | null
            """)
    void onlyAListenerThatSpoolsGetsASizeAndAVolume(String listener, String spool) throws IOException {
        var chart = render("gateway: {config: {listeners: [{name: a, address: ':5514', " + listener + "}]}}");

        assertThat(String.valueOf(
                        ((JsonObject) at(file(chart), "/listeners/0")).getMap().get("spool")))
                .isEqualTo(spool);
        assertThat(chart.kindsAndNames()).contains(spool.contains("size") ? "StatefulSet/usher" : "Deployment/usher");
    }

    @ParameterizedTest
    @CsvSource({"1Gi, 512MiB, 23MiB", "1Gi, 100MiB, 435MiB", "20Gi, 18GiB, 1MiB"})
    void aDefaultSpoolGetsWhatTheWrittenSpoolsLeave(String volume, String written, String left) throws IOException {
        var chart = renderRelease("usher", """
                gateway: {volumeSize: %s, config: {listeners: [
                  {SYSLOG}, {name: u, protocol: udp, address: ':5514', spool: {size: %s}}]}}
                """.formatted(volume, written), "--is-upgrade");

        assertThat(objects(file(chart), "/listeners").map(each -> at(each, "/spool/size")))
                .containsExactly(left, written);
    }

    /// The kubelet evicts a pod that exceeds the limit of an `emptyDir` or of its ephemeral storage.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --is-upgrade                                                    | 535MiB
            --set=autoscaling.enabled=true                                  | 535MiB
            --set=gateway.volumeSize=none                                   | 535MiB
            --is-upgrade --set=gateway.resources.limits.ephemeral-storage=2Gi       | 535MiB
            --is-upgrade --set=gateway.resources.limits.ephemeral-storage=512Mi     | 157MiB
            --is-upgrade --set-json=gateway.resources.limits.ephemeral-storage=5e8  | 142MiB
            --is-upgrade --set=gateway.resources.limits.ephemeral-storage=100Mi     | 1MiB
            --is-upgrade --set=gateway.config.gateway.data_dir=/tmp/usher           | 26MiB
            """)
    void aDeploymentsSpoolStaysWithinThePodsLimits(String options, String size) throws IOException {
        var chart = renderRelease("usher", "gateway: {config: {listeners: [{SYSLOG}]}}", options.split(" ", -1));

        assertThat(at(chart.manifest("Deployment", "usher"), POD + "/volumes/2"))
                .isEqualTo(JsonObject.of("name", "data", "emptyDir", JsonObject.of("sizeLimit", "1Gi")));
        assertThat(at(file(chart), "/listeners/0/spool/size")).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({"startupProbe, 0", "livenessProbe, 0", "readinessProbe, 1"})
    void onlyTheReadinessProbeFailsForAGatewayThatIsAliveButNotReady(String probe, int exitCode) throws IOException {
        var admin = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        Map.of("/livez", 200, "/readyz", 503)
                .forEach((path, status) ->
                        admin.createContext(path, exchange -> exchange.sendResponseHeaders(status, -1)));
        admin.start();
        try {
            var chart = render("gateway: {config: {admin: {address: '127.0.0.1:%d'}}}"
                    .formatted(admin.getAddress().getPort()));
            var command =
                    (JsonArray) at(chart.manifest("Deployment", "usher"), CONTAINER + "/" + probe + "/exec/command");

            try (var program = ExternalProgram.start(
                    folder, command.stream().map(String.class::cast).toList())) {
                assertThat(program.exitCode()).isEqualTo(exitCode);
                assertThat(program.output()).contains(exitCode == 0 ? "/livez: 200" : "/readyz: 503");
            }
        } finally {
            admin.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pool: {allow: [10.0.0.0/8]}",
                "pool: {tokens: [TOKEN]}",
                "pool: {config: {access: {tokens: {enabled: 'yes', issuers: [{name: a}]}}}}",
                "gateway: {config: {listeners: [{HTTP, token: required}]}}",
                "pool: {config: {access: {restriction: {sources: [10.0.0.0/8]}}}}",
                "gateway: {config: {listeners: [{SYSLOG}]}}, pool: {allow: [10.0.0.0/8]}"
            })
    void aLoadBalancerThatChecksItsSendersKeepsTheirAddresses(String values) throws IOException {
        var service = render("{PUBLIC, " + values + "}").manifest("Service", "usher");

        assertThat(at(service, "/spec/type")).isEqualTo("LoadBalancer");
        assertThat(at(service, "/spec/externalTrafficPolicy")).isEqualTo("Local");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{PUBLIC}",
                "{PUBLIC, tls: {secretName: issued}}",
                "{PUBLIC, pool: {allow: null, tokens: null}}",
                "{PUBLIC, pool: {allow: [10.0.0.0/8], config: {access: {restriction: {enabled: false}}}}}",
                "{PUBLIC, pool: {tokens: [TOKEN]}, gateway: {config: {listeners: [{HTTP}, {SYSLOG}]}}}",
                "{PUBLIC, pool: {tokens: [TOKEN]}, gateway: {config: {clusters: [{name: open}],"
                        + " listeners: [{name: a, address: ':80', routes: [{target: {cluster: open}}]}]}}}",
                "{services: {udp: {type: LoadBalancer}},"
                        + " gateway: {config: {listeners: [{name: u, protocol: udp, address: ':514', target: {cluster: main}}]}}}"
            })
    void aLoadBalancerThatAdmitsEverybodyIsRefused(String values) {
        assertThatThrownBy(() -> render(values))
                .hasMessageContainingAll(".type: LoadBalancer", "admits everybody", "pool.allow");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            gateway: {config: {listeners: [{SYSLOG, spool: {}}]}}      | (expected: at least 1536Mi
            {gateway: {volumeSize: 1Gi}, autoscaling: {enabled: true}} | gateway.volumeSize: 1Gi (expected: no volume with
            autoscaling: {enabled: true, minReplicas: 11}              | autoscaling.maxReplicas: 10 (expected: at least
            {autoscaling: {enabled: true}, gateway: {resources: null}} | gateway.resources.requests.cpu: missing
            directors: {enabled: true}                                 | directors.enabled: true (expected: false
            gateway: {config: {store: {url: 'sqlite:a.db'}}}           | gateway.config.store: set (expected: only with
            services: {tcp: {type: NodePort}}                          | services.tcp.type: NodePort, and the listener
            pool: {tokens: []}                                         | pool.tokens: empty (expected: at least one
            pool: {allow: []}                                          | pool.allow: empty (expected: at least one
            pool: {allow: [' ']}                                       | pool.allow: empty (expected: at least one
            pool: {discover: ' '}                                      | pool.discover: missing (expected: the DNS name
            pool: {discover: 'collectors:4317'}                        | ports belong in pool.services
            pool: {services: {otlp_grpc: null, otlp_http: null}}       | pool.services: empty
            pool: {services: {remote_write: 9090}}                     | pool.services.remote_write: 9090, which no listener
            pool: {tokens: [{name: a, digest: usher_a, expires: 1y}]}  | pool.tokens[0].digest: not a digest, and not shown
            {tls: {secretName: a}, gateway: {config: {listeners: [{HTTP}]}}}       | tls.secretName: a, which no listener uses
            gateway: {config: {listeners: [{HTTP, tls: {certificates: [{}]}}]}}    | tls.secretName: missing
            """)
    void valuesThatCannotWorkAreRefusedAtAnInstallationAndAtAnUpgrade(String values, String message) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(message);
        assertThatThrownBy(() -> renderRelease("usher", values, "--is-upgrade")).hasMessageContaining(message);
    }

    /// Writes what the Secret of `tls.secretName` puts into a pod.
    private void mountCertificate() throws IOException {
        var issued = new TestCertificates().issue(folder, "issued", "localhost");
        Files.copy(issued.certificate(), folder.resolve("tls.crt"));
        Files.copy(issued.key(), folder.resolve("tls.key"));
    }

    /// Loads the gateways' file as a gateway does.
    private GatewayConfiguration load(RenderedChart chart) {
        var loaded =
                GatewayConfiguration.parse("gateway.yaml", text(chart), folder, Map.of("POD_NAME", "usher-0")::get);
        assertThat(loaded.warnings()).isEmpty();
        return loaded.value();
    }

    @SuppressWarnings("unchecked")
    private static JsonObject file(RenderedChart chart) {
        return new JsonObject(
                (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(text(chart)));
    }

    private static String text(RenderedChart chart) {
        return (String) at(chart.manifest("ConfigMap", "usher-gateway"), "/data/gateway.yaml");
    }

    private static Stream<String> ports(JsonObject service) {
        return objects(service, "/spec/ports")
                .map(port -> port.getString("name") + " " + port.getInteger("targetPort"));
    }

    private RenderedChart render(String values) throws IOException {
        return renderRelease("usher", values);
    }

    private RenderedChart renderRelease(String release, String values, String... options) throws IOException {
        Files.writeString(folder.resolve("metrics-token"), "scraper");
        var expanded = values;
        for (var abbreviation : ABBREVIATIONS.entrySet()) {
            expanded = expanded.replace(abbreviation.getKey(), abbreviation.getValue());
        }
        var further = Files.writeString(folder.resolve("further.yaml"), expanded);
        var arguments = Stream.concat(Stream.of(options), Stream.of("--values=" + further, release));
        return RenderedChart.of(folder, CHART, REQUIRED_VALUES, arguments.toArray(String[]::new));
    }
}
