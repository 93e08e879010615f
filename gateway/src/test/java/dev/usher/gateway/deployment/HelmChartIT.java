package dev.usher.gateway.deployment;

import static dev.usher.gateway.deployment.RenderedChart.CHART;
import static dev.usher.gateway.deployment.RenderedChart.CONTAINER;
import static dev.usher.gateway.deployment.RenderedChart.HELM;
import static dev.usher.gateway.deployment.RenderedChart.POD;
import static dev.usher.gateway.deployment.RenderedChart.at;
import static dev.usher.gateway.deployment.RenderedChart.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.SpoolSettings;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.config.SidecarSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what Helm makes of the chart: the manifests fit Kubernetes' schemas, and agree with the files in them.
@Tag("full")
class HelmChartIT {
    private static final String VOLUME_SIZE = "/spec/volumeClaimTemplates/0/spec/resources/requests/storage";

    private RenderedChart rendered = new RenderedChart(List.of());
    private JsonObject gateways = new JsonObject();

    @TempDir
    private Path root = Path.of("");

    private Path folder = Path.of("");

    /// Writes what the README's Secrets and ConfigMaps put into a pod.
    @BeforeEach
    void mountFiles() throws IOException {
        render("{}");
        folder = Files.createDirectories(root.resolve("etc/usher"));
        var certificates = new TestCertificates();
        var issued = certificates.issue(root, "issued", "localhost");
        Files.copy(issued.certificate(), folder.resolve("tls.crt"));
        Files.copy(issued.key(), folder.resolve("tls.key"));
        Files.writeString(folder.resolve("ca.crt"), certificates.caPem());
        Files.writeString(folder.resolve("store-url"), "postgresql://usher:secret@db:5432/usher\n");
        Files.writeString(folder.resolve("metrics-token"), "scraper");
        Files.writeString(folder.resolve("store-key"), "ab".repeat(32) + "\n");
        Files.writeString(root.resolve("." + at(directors(), CONTAINER + "/volumeMounts/1/mountPath")), "key\n");
    }

    @Test
    void everyManifestFitsItsSchema() throws IOException {
        var schemas = new KubernetesSchemas();

        assertThat(rendered.manifests())
                .isNotEmpty()
                .allSatisfy(manifest -> assertThat(schemas.mistakes(manifest)).isEmpty());
    }

    @Test
    void theSchemasRejectUnknownKeysAndWrongTypes() throws IOException {
        gateways.getJsonObject("spec").put("replicas", "two").put("replica", 2);

        assertThat(new KubernetesSchemas().mistakes(gateways))
                .containsExactly(
                        "StatefulSet.spec.replicas: two (expected: integer)", "StatefulSet.spec.replica: unknown key");
    }

    @Test
    void helmFindsNoMistake() {
        assertThat(ExternalProgram.run(root, HELM, "lint", "--strict", "--set=image=usher", CHART.toString()))
                .contains("0 chart(s) failed");
    }

    @ParameterizedTest
    @CsvSource({
        "'gateway: {replica: 3}', replica",
        "'pool: {discover: collectors}', pool.discover: set (expected: only with store.enabled=false",
        "'pool: {allow: [10.0.0.0/8]}', pool.allow: set (expected: only with store.enabled=false",
        "'gateway: {volumeSize: none}', gateway.volumeSize: none (expected: a size",
        "'autoscaling: {enabled: true}', autoscaling.enabled: true (expected: only with store.enabled=false",
        "'gateway: {config: {gateway: {shutdown: {drain_timeout: 1h}}}}', gateway.drainSeconds"
    })
    void aValueThatWouldHaveNoEffectIsRefused(String values, String named) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(named);
    }

    @Test
    void aNewPodWarmsUpWhileAServiceOfReadyPodsAnswers() {
        var peer = objects(gateways, CONTAINER + "/env")
                .filter(variable -> variable.getString("name").equals("USHER_WARM_UP_PEER"))
                .map(variable -> HostAndPort.parse(variable.getString("value")))
                .findFirst()
                .orElseThrow();
        var service = manifest("Service", peer.host().split("\\.", -1)[0]);

        assertThat(service.getJsonObject("spec").fieldNames()).containsExactlyInAnyOrder("selector", "ports");
        assertThat(objects(service, "/spec/ports").map(port -> port.getInteger("port")))
                .containsExactly(peer.port());
    }

    @Test
    void onlyAGatewayThatNamesTheServiceAccountGetsItsToken() throws IOException {
        assertThat(at(gateways, POD + "/automountServiceAccountToken")).hasToString("false");

        render("""
    gateway: {config: {clusters: [{access: {tokens: {issuers: [
      {credential_file: /var/run/secrets/kubernetes.io/serviceaccount/token}]}}}]}}""");

        assertThat(at(gateways, POD + "/automountServiceAccountToken")).hasToString("true");
        assertThat(at(directors(), POD + "/automountServiceAccountToken")).hasToString("false");
    }

    @Test
    void anIssuerTakesItsClaimsFromTheValuesAndItsProxyFromASecret() throws IOException {
        Files.writeString(folder.resolve("proxy"), "http://ada:secret@proxy.test:3128\n");

        render("""
                gateway: {config: {clusters: [{name: own, directors: ['collector.test:4318'], access: {tokens: {
                  enabled: true, issuers: [{name: p, issuer: 'https://a.test', audience: u, subjects: [a],
                    audience_claim: client_id, subject_claim: azp, proxy: '${file:proxy}'}]}}}]}}""");

        assertThat(gateway(0).clusters().getFirst().access().tokens().issuers())
                .singleElement()
                .asString()
                .contains("client_id", "azp", "http://(not shown)@proxy.test:3128");
    }

    @Test
    void aServiceOffersAListenerAtAnotherPort() throws IOException {
        render("services: {ports: {agents: 443, syslog-tcp: 514, syslog-udp: 514}}");

        assertThat(Stream.of("usher", "usher-udp")
                        .flatMap(name -> objects(manifest("Service", name), "/spec/ports"))
                        .map(port -> port.getInteger("port") + " " + port.getString("targetPort")))
                .containsExactly("443 8443", "514 5514", "514 5514");
        assertThat(objects(gateways, CONTAINER + "/ports")).allMatch(port -> port.getInteger("containerPort") > 1023);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            otlp_http OTLP.grpc a--b- no                | otlp-http otlp-grpc a-b no
            otlp_http otlp-http 514                     | tcp-2000 otlp-http tcp-2002
            metrics Admin control tcp-2000              | port-177a7ea361 tcp-2001 tcp-2002 tcp-2000
            firewalls-east-one firewalls-east-two       | firewalls-east tcp-2001
            """)
    void portsGetValidAndDistinctNames(String listeners, String names) throws IOException {
        var list = new JsonArray();
        for (var name : listeners.split(" ", -1)) {
            list.add(JsonObject.of("name", name, "address", ":" + (2000 + list.size())));
        }

        render("gateway: {config: {listeners: " + list + "}}");

        assertThat(objects(manifest("Service", "usher"), "/spec/ports").map(port -> port.getString("name")))
                .containsExactly(names.split(" ", -1));
        assertThat(objects(gateways, CONTAINER + "/ports").map(port -> port.getString("name")))
                .containsExactly((names + " admin control metrics").split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: a, address: ":9464"}                              | listener a and metrics.address both have 9464/TCP
            {name: a, address: ":0"}                                 | listener a has port 0 (expected: 1..65535)
            {name: a, address: ":2000"}, {name: a, address: ":2001"} | two are named a
            """)
    void aListenerWithoutAPortOrANameOfItsOwnIsRefused(String listeners, String message) {
        assertThatThrownBy(() -> render("gateway: {config: {listeners: [" + listeners + "]}}"))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {syslog: 514}  | services.ports.syslog: no such listener (expected: one of agents, syslog-tcp, syslog-udp)
            {agents: 5514} | services.ports: agents and syslog-tcp both have 5514/TCP
            {agents: 0}    | agents
            """)
    void aPortThatNoServiceCanHaveIsRefused(String ports, String message) {
        assertThatThrownBy(() -> render("services: {ports: " + ports + "}")).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1Gi    | {size: 10GiB}                     | gateway.volumeSize: 1Gi (expected: at least 11546Mi
            1Gi    | {}                                | at least 1792Mi
            2G     | {size: 1.25 gi}                   | at least 2048Mi
            1024Mi | {size: 262145KiB}                 | at least 1025Mi
            1Ti    | {size: 1MiB, dir: /tmp/spool}     | spool.dir of second: /tmp/spool (expected: below /var/lib/usher
            """)
    void spoolsThatDoNotFitAreRefused(String volume, String spool, String message) {
        var values = withSecondSpool(volume, spool);

        assertThatThrownBy(() -> render(values)).hasMessageContaining(message);
        assertThatThrownBy(() -> render(CHART, values, "--is-upgrade")).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"1Gi, 267", "20Gi, 8669", "100Mi, 20"})
    void theDefaultSpoolsShareTheVolume(String volume, long mebibytes) throws IOException {
        render(CHART, "gateway: {volumeSize: " + volume + "}", "--is-upgrade");

        assertThat(gateway(0).listeners())
                .map(listener -> listener.protocol().spool())
                .filteredOn(Objects::nonNull)
                .extracting(SpoolSettings::sizeBytes)
                .containsExactly(mebibytes << 20, mebibytes << 20);
    }

    /// `docker/kubernetes/test/check` shows that an upgrade follows the installed gateways, which Helm cannot see here.
    @ParameterizedTest
    @CsvSource({"--is-upgrade=false, TCP, syslog_tcp", "--is-upgrade, UDP, syslog_udp"})
    void onlyANewInstallationForwardsDatagramsByTcp(String option, DirectorProtocol protocol, String service)
            throws IOException {
        render(CHART, "{}", option);

        assertThat(gateway(0).listeners().getLast().protocol().directorProtocol())
                .isEqualTo(protocol);
        assertThat(file("gateway")).containsPattern("service: " + service + "\\s+token: not_required\\s+log:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: flow", "protocol: udp, flow: ipfix"})
    void aFlowListenerMustSayHowCollectorsTellExportersApart(String flows) throws IOException {
        var values = "gateway: {config: {listeners: [{name: f, address: ':2055', " + flows + "%s}]}}";

        render(values.formatted(", source_address: none"));

        assertThatThrownBy(() -> render(CHART, values.formatted(""), "--is-upgrade"))
                .hasMessageContaining("source_address of the listener f: missing (expected: proxy_v2");
    }

    @Test
    void onlyTheGatewaysVolumeHasTheGivenSize() throws IOException {
        render(withSecondSpool("11546Mi", "{size: 10GiB}"));

        assertThat(at(gateways, VOLUME_SIZE)).isEqualTo("11546Mi");
        assertThat(at(directors(), VOLUME_SIZE)).isEqualTo("1Gi");
    }

    /// Kubernetes refuses any change of a StatefulSet's volumes or selector, and senders rely on the Services.
    /// `helm upgrade --reuse-values` puts the release's `values.yaml` in the place of the new one, so new keys are
    /// absent.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{directors: {enabled: false}, gateway: {replicas: 3, volumeSize: 5Gi}, storageClass: fast}",
                "services: {separateUdp: false, ports: {agents: 443}, tcp: {type: NodePort}, udp: {type: ClusterIP}}",
                "gateway: {config: {listeners: [{name: a, address: ':80'}], clusters: [{name: b, directors: ['c:1']}]}}",
                "{store: {enabled: false}, directors: {enabled: false}, pool: {discover: collectors}}",
                "{store: {enabled: false}, directors: {enabled: false}, pool: {discover: collectors},"
                        + " gateway: {config: {listeners: [{name: a, protocol: udp, address: ':5514'}]}}}",
                // An installation that has always reused its values lacks the keys that came after its first chart.
                "{store: null, pool: null, tls: null, autoscaling: null, serviceMonitor: null, services: {ports: null}}"
            })
    void valuesOfTheLastReleaseKeepTheirVolumesServicesAndSelectors(String values) throws IOException {
        var released = RenderedChart.unpack(Release.LAST, root);
        var expected = volumesServicesAndSelectors(RenderedChart.of(root, released, values));
        var reused = root.resolve("reused");
        ExternalProgram.run(root, "cp", "-r", CHART.toString(), reused.toString());
        Files.write(reused.resolve("values.yaml"), Files.readAllBytes(released.resolve("values.yaml")));

        for (var chart : List.of(CHART, reused)) {
            assertThat(volumesServicesAndSelectors(RenderedChart.of(root, chart, values, "--is-upgrade")))
                    .isNotEmpty()
                    .isEqualTo(expected);
        }
    }

    @Test
    void aServiceMonitorAndAnotherSecretWorkWithAStoreToo() throws IOException {
        render("{serviceMonitor: {enabled: true}, tls: {secretName: issued}}");

        assertThat(at(manifest("Service", "usher-metrics"), "/spec/selector"))
                .isEqualTo(at(gateways, "/spec/template/metadata/labels"));
        assertThat(rendered.kindsAndNames()).contains("ServiceMonitor/usher");
        assertThat(at(gateways, POD + "/volumes/0/projected/sources/1/secret/name"))
                .isEqualTo("issued");
    }

    private static List<Object> volumesServicesAndSelectors(RenderedChart chart) {
        return chart.manifests().stream()
                .<Object>flatMap(manifest -> switch (manifest.getString("kind")) {
                    case "StatefulSet" ->
                        Stream.of(at(manifest, "/spec/volumeClaimTemplates"), at(manifest, "/spec/selector"));
                    case "Deployment" -> Stream.of(at(manifest, "/spec/selector"));
                    case "Service" -> Stream.of(manifest);
                    default -> Stream.empty();
                })
                .toList();
    }

    private static String withSecondSpool(String volume, String spool) {
        return """
                gateway:
                  volumeSize: %s
                  config:
                    listeners:
                      - {name: first, protocol: udp, address: ":5514", spool: {size: 256MiB}}
                      - {name: second, protocol: udp, address: ":2055", spool: %s}
                """.formatted(volume, spool);
    }

    @Test
    void udpHasAServiceOfItsOwnUnlessThatIsTurnedOff() throws IOException {
        assertThat(protocols("usher")).containsExactly("TCP", "TCP");
        assertThat(protocols("usher-udp")).containsExactly("UDP");

        render("{services: {separateUdp: false}, directors: {enabled: false}}");

        assertThat(protocols("usher")).containsExactly("TCP", "TCP", "UDP");
        assertThat(rendered.manifests())
                .extracting(each -> at(each, "/metadata/name"))
                .doesNotContain("usher-udp", "director");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "gateway: {replicas: 3}\nclusterDomain: example.test"})
    void eachGatewayHasItsOwnNameAndTheAddressThatSidecarsUse(String values) throws IOException {
        render(values);
        var addresses = new ArrayList<HostAndPort>();
        for (int index = 0; index < (Integer) at(gateways, "/spec/replicas"); index++) {
            var gateway = gateway(index);
            assertThat(gateway.gateway().name()).isEqualTo("gateway-" + index);
            addresses.add(Objects.requireNonNull(gateway.control()).advertisedAddress());
        }

        assertThat(sidecar().gateways())
                .extracting(each -> new HostAndPort(each.host(), each.port()))
                .isEqualTo(addresses);
        assertThat(sidecar().enrolmentKey()).isNotNull();
    }

    @Test
    void theContainersPortsAreThoseOfTheConfiguration() throws IOException {
        var gateway = gateway(0);
        var configured = new HashMap<>(Map.of(
                "admin", gateway.admin().address().port(),
                "control", Objects.requireNonNull(gateway.control()).address().port(),
                "metrics", Objects.requireNonNull(gateway.metricsAddress()).port()));
        gateway.listeners()
                .forEach(each ->
                        configured.put(each.name().toString(), each.address().port()));

        var declared = objects(gateways, CONTAINER + "/ports")
                .collect(Collectors.toMap(port -> port.getString("name"), port -> port.getInteger("containerPort")));

        assertThat(declared).isEqualTo(configured);
        assertThat(rendered.manifests().stream()
                        .filter(manifest -> !at(manifest, "/metadata/name").equals("director"))
                        .filter(manifest -> !at(manifest, "/metadata/name").equals("gateway-ready"))
                        .filter(manifest -> manifest.getString("kind").equals("Service"))
                        .flatMap(service -> objects(service, "/spec/ports"))
                        .map(port -> Map.entry(port.getString("name"), port.getValue("targetPort"))))
                .containsExactlyInAnyOrderElementsOf(
                        Map.<String, Object>copyOf(declared).entrySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 | {}
            90 | {gateway: {preStopSeconds: 90, drainSeconds: 120}, directors: {drainSeconds: 300}}
            """)
    void gracePeriodsOutlastTheSleepAndTheDrains(int sleep, String values) throws IOException {
        render(values);
        var gateway = gateway(0).gateway();
        var margin = Duration.ofSeconds(10);
        var preStop = (JsonArray) at(gateways, CONTAINER + "/lifecycle/preStop/exec/command");

        assertThat(preStop).containsExactly("sleep", Integer.toString(sleep));
        assertThat(gateway.notReadyPeriod()).hasSeconds(5);

        assertThat(gracePeriod(gateways))
                .isGreaterThan(gateway.notReadyPeriod()
                        .plusSeconds(sleep)
                        .plus(gateway.drainTimeout())
                        .plus(margin));
        assertThat(sidecar().drainTimeout()).isPositive();
        assertThat(gracePeriod(directors()))
                .isGreaterThan(sidecar().drainTimeout().plus(margin));
    }

    /// Loads the file with the variables of a pod. The only one without a value is the pod's name.
    private GatewayConfiguration gateway(int index) {
        var pod = at(gateways, "/metadata/name") + "-" + index;
        var environment = objects(gateways, CONTAINER + "/env")
                .collect(Collectors.toMap(
                        variable -> variable.getString("name"),
                        variable -> variable.getString("value", pod).replace("$(POD_NAME)", pod)));
        var loaded = GatewayConfiguration.parse("gateway.yaml", file("gateway"), folder, environment::get);
        assertThat(loaded.warnings()).isEmpty();
        return loaded.value();
    }

    private SidecarSettings sidecar() throws IOException {
        return SidecarSettings.read(Files.writeString(folder.resolve("sidecar.yaml"), file("sidecar")))
                .value();
    }

    private String file(String program) {
        return (String) at(manifest("ConfigMap", "usher-" + program), "/data/" + program + ".yaml");
    }

    private Stream<String> protocols(String service) {
        return objects(manifest("Service", service), "/spec/ports").map(port -> port.getString("protocol"));
    }

    private JsonObject directors() {
        return manifest("StatefulSet", "director");
    }

    private JsonObject manifest(String kind, String name) {
        return rendered.manifest(kind, name);
    }

    private static Duration gracePeriod(JsonObject statefulSet) {
        return Duration.ofSeconds((Integer) at(statefulSet, POD + "/terminationGracePeriodSeconds"));
    }

    private void render(String values) throws IOException {
        render(CHART, values);
    }

    private void render(Path chart, String values, String... options) throws IOException {
        rendered = RenderedChart.of(root, chart, values, options);
        gateways = manifest("StatefulSet", "gateway");
    }
}
