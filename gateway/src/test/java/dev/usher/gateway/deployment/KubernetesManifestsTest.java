package dev.usher.gateway.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.config.SidecarSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Tests `docker/kubernetes`: the manifests fit Kubernetes' schemas, and agree with the configuration files in them.
class KubernetesManifestsTest {
    private static final Path SHIPPED = Path.of("..", "docker", "kubernetes");
    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";

    private final JsonObject gateways = manifests("gateway.yaml").getFirst();
    private final JsonObject directors = manifests("director.yaml").getFirst();

    @TempDir
    private Path root = Path.of("");

    private Path folder = Path.of("");

    /// Writes what the README's Secrets and ConfigMaps put into a pod.
    @BeforeEach
    void mountFiles() throws IOException {
        folder = Files.createDirectories(root.resolve("etc/usher"));
        var certificates = new TestCertificates();
        var issued = certificates.issue(root, "issued", "localhost");
        Files.copy(issued.certificate(), folder.resolve("tls.crt"));
        Files.copy(issued.key(), folder.resolve("tls.key"));
        Files.writeString(folder.resolve("ca.crt"), certificates.caPem());
        Files.writeString(folder.resolve("store-url"), "postgresql://usher:secret@db:5432/usher\n");
        Files.writeString(folder.resolve("store-key"), "ab".repeat(32) + "\n");
        Files.writeString(root.resolve("." + at(directors, CONTAINER + "/volumeMounts/1/mountPath")), "key\n");
        Files.copy(SHIPPED.resolve("config/sidecar.yaml"), folder.resolve("sidecar.yaml"));
    }

    @Test
    void everyManifestFitsItsSchema() throws IOException {
        var schemas = new KubernetesSchemas();
        var files = manifests("kustomization.yaml").getFirst().getJsonArray("resources");

        var all = files.stream().flatMap(file -> manifests((String) file).stream());

        assertThat(all)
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
    void eachGatewayHasItsOwnNameAndTheAddressThatSidecarsUse() throws IOException {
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
        assertThat(manifests("gateway.yaml").stream()
                        .filter(manifest -> manifest.getString("kind").equals("Service"))
                        .flatMap(service -> objects(service, "/spec/ports"))
                        .map(port -> port.getString("targetPort")))
                .containsExactlyInAnyOrderElementsOf(declared.keySet());
    }

    @Test
    void gracePeriodsOutlastTheDrains() throws IOException {
        var gateway = gateway(0).gateway();
        var margin = Duration.ofSeconds(10);

        assertThat(gracePeriod(gateways))
                .isGreaterThan(
                        gateway.notReadyPeriod().plus(gateway.drainTimeout()).plus(margin));
        assertThat(sidecar().drainTimeout()).isPositive();
        assertThat(gracePeriod(directors))
                .isGreaterThan(sidecar().drainTimeout().plus(margin));
    }

    /// Loads the file with the variables of a pod. The only one without a value is the pod's name.
    private GatewayConfiguration gateway(int index) throws IOException {
        var pod = at(gateways, "/metadata/name") + "-" + index;
        var environment = objects(gateways, CONTAINER + "/env")
                .collect(Collectors.toMap(
                        variable -> variable.getString("name"),
                        variable -> variable.getString("value", pod).replace("$(POD_NAME)", pod)));
        var loaded = GatewayConfiguration.parse(
                "gateway.yaml", Files.readString(SHIPPED.resolve("config/gateway.yaml")), folder, environment::get);
        assertThat(loaded.warnings()).isEmpty();
        return loaded.value();
    }

    private SidecarSettings sidecar() {
        return SidecarSettings.read(folder.resolve("sidecar.yaml")).value();
    }

    private static Duration gracePeriod(JsonObject statefulSet) {
        return Duration.ofSeconds((Integer) at(statefulSet, POD + "/terminationGracePeriodSeconds"));
    }

    private static Object at(JsonObject manifest, String pointer) {
        return Objects.requireNonNull(JsonPointer.from(pointer).queryJson(manifest), pointer);
    }

    private static Stream<JsonObject> objects(JsonObject manifest, String pointer) {
        return ((JsonArray) at(manifest, pointer)).stream().map(JsonObject.class::cast);
    }

    @SuppressWarnings("unchecked")
    private static List<JsonObject> manifests(String file) {
        try {
            var manifests = new ArrayList<JsonObject>();
            new Load(LoadSettings.builder().build())
                    .loadAllFromString(Files.readString(SHIPPED.resolve(file)))
                    .forEach(document -> manifests.add(new JsonObject((Map<String, Object>) document)));
            return manifests;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
