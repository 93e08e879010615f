package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// What a gateway with the quickstart's routes says about a second cluster that lacks a service. Each test has a
/// cluster of its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MissingServiceIT {
    private static final String API = "/api/v1";
    private static final String NO_SYSLOG = "lacks the service syslog for the listeners syslog-tcp and syslog-udp";
    private static final String NO_HTTP = "lacks the service http for the listener agents";

    private final LocalPorts ports = new LocalPorts();
    private final int syslog = ports.findFree();
    private final StubDirector director = StubDirector.answering("d-1");
    private final Path folder;
    private final String yaml;
    private final GatewayProcess gateway;

    MissingServiceIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        yaml = """
                store:
                listeners:
                  - name: agents
                    address: 127.0.0.1:%1$d
                    routes:
                      - target: {cluster_of: token, service: http}
                      - target: {cluster: first, service: http}
                  - name: syslog-tcp
                    protocol: syslog
                    address: 127.0.0.1:%2$d
                    token: not_required
                    routes:
                      - target: {cluster_of: device, service: syslog}
                      - target: {cluster: first, service: syslog}
                  - name: syslog-udp
                    protocol: udp
                    director_protocol: tcp
                    address: 127.0.0.1:%2$d
                    token: not_required
                    routes:
                      - target: {cluster_of: device, service: syslog}
                      - target: {cluster: first, service: syslog}
                clusters:
                  - name: first
                    type: pool
                    health: {check: none}
                    directors: [{name: d-1, address: 127.0.0.1, services: {http: %3$d, syslog: %3$d}}]
                """.formatted(ports.findFree(), syslog, director.port());
        gateway = GatewayProcess.startNamed("edge", folder, ports, "{ready_delay: 0s}", yaml, Map.of());
    }

    @BeforeAll
    void awaitGateway() {
        gateway.awaitReady();
    }

    @AfterAll
    void stop() {
        gateway.close();
        director.close();
    }

    @Test
    void aPoolForHttpGetsOnePlainNoteAlsoInARevert() {
        var created = createPool("plain", "http");
        var token = post("/clusters/plain/tokens", "{\"name\": \"first\"}");
        patch("/clusters/plain", "{\"retry\": {\"budget_percent\": 7}}");
        var entry = gateway.adminApi().get(API + "/activity").json().getJsonArray("items");
        var revert = post("/activity/" + entry.getJsonObject(0).getLong("id") + "/revert?dry_run=true", "");

        assertThat(warnings(created))
                .singleElement()
                .asString()
                .startsWith("service_not_offered: Cluster plain takes no syslog");
        assertThat(warnings(token)).isEmpty();
        assertThat(warnings(revert)).isEqualTo(warnings(created));
        assertThat(conditionOf("plain").getString("state")).isNotEqualTo("service_missing");
    }

    @Test
    void aListenerThatReachesThePoolIsStillSaidToBypassItsTokens() {
        assertThat(warnings(createPool("reached", "syslog")))
                .filteredOn(warning -> warning.contains("lets requests without a token"))
                .hasSize(2);
    }

    @Test
    void theApiWarnsOfADeviceBeforeAndWhenItIsAssigned() {
        createPool("branch", "http");
        post("/clusters/branch/tokens", "{\"name\": \"first\"}");
        var device =
                "{\"name\": \"fw-1\", \"type\": \"firewall\", \"address\": \"192.0.2.1\", \"cluster\": \"branch\"}";

        for (var query : List.of("?dry_run=true", "")) {
            assertThat(warnings(post("/devices" + query, device)))
                    .singleElement()
                    .asString()
                    .contains("sender_not_served: Cluster branch", NO_SYSLOG, "usher edit cluster branch");
        }
        assertThat(conditionOf("branch").getString("severity")).isEqualTo("warning");
        assertThat(conditionOf("branch").getString("state")).isEqualTo("service_missing");
        assertThat(conditionOf("branch").getString("reason")).contains("Device fw-1", NO_SYSLOG);
        assertThat(conditionOf("first").getString("state")).isNotEqualTo("service_missing");
        assertThat(warnings(patch("/clusters/branch?dry_run=true", "{}")))
                .singleElement()
                .asString()
                .contains("sender_not_served", "Device fw-1");
        Eventually.holds(
                "explain names the service",
                Duration.ofMinutes(1),
                () -> gateway.adminApi()
                        .get(API + "/explain?listener=syslog-tcp&source=192.0.2.1")
                        .body()
                        .contains("cluster branch lacks the service syslog"));
    }

    @Test
    void aMoveItsRevertAndANewAddressWarnButOtherChangesDoNot() {
        createPool("moved", "http");
        var unaddressed = post("/devices", "{\"name\": \"fw-2\", \"type\": \"firewall\", \"cluster\": \"moved\"}");

        assertThat(warnings(unaddressed)).isEmpty();
        assertThat(warnings(patch("/devices/fw-2", "{\"address\": \"192.0.2.2\"}")))
                .anyMatch(text -> text.contains(NO_SYSLOG));
        assertThat(warnings(patch("/devices/fw-2", "{\"type\": \"router\"}"))).isEmpty();
        assertThat(warnings(patch("/devices/fw-2", "{\"cluster\": \"first\"}"))).isEmpty();
        var entry = gateway.adminApi().get(API + "/activity").json().getJsonArray("items");
        assertThat(usher("revert " + entry.getJsonObject(0).getLong("id") + " --dry-run")
                        .out())
                .contains(NO_SYSLOG);
    }

    @Test
    void theCommandsForDevicesWarnAndSucceed() throws IOException {
        createPool("typed", "http");
        var table = write("name,type,address,cluster\nfw-4,firewall,192.0.2.4,typed\nfw-5,firewall,192.0.2.5,typed\n");

        assertThat(usher("create device fw-3 --type firewall --address 192.0.2.3 --cluster typed")
                        .err())
                .contains("warning: Cluster typed", NO_SYSLOG);
        assertThat(usher("import devices --dry-run -f " + table).err()).containsOnlyOnce(NO_SYSLOG);
        assertThat(usher("import devices -f " + table).err()).containsOnlyOnce(NO_SYSLOG);
        assertThat(usher("apply -f "
                                + write("devices: [{name: fw-6, type: firewall, address: 192.0.2.6, cluster: typed}]"))
                        .err())
                .containsOnlyOnce(NO_SYSLOG);
    }

    @Test
    void thePreviewOfAnImportNamesTheServiceBesideTheCause() throws IOException {
        createPool("imported", "http");
        try (var firewall = RawClient.connectFrom("127.1.7.21", syslog)) {
            firewall.send("<13>hello\n");
            Eventually.holds(
                    "the Device has sent",
                    Duration.ofMinutes(1),
                    () -> gateway.adminApi().get(API + "/senders").body().contains("127.1.7.21"));
        }
        var table = write("name,type,address,cluster\nfw-7,firewall,127.1.7.21,imported\n");

        assertThat(usher("import devices --dry-run -f " + table).err())
                .contains("no_healthy_director (missing service: syslog)");
    }

    @Test
    void aManifestIsJudgedByTheServicesThatItGivesTheCluster() throws IOException {
        var manifest = """
                clusters: [{name: listed, type: pool, health: {service: http}, directors: [{name: l-1, address: 127.0.0.1, services: {%s}}]}]
                devices: [{name: fw-8, type: firewall, address: 192.0.2.8, cluster: listed}]
                """;
        var diff = CommandResult.of(gateway.commandEnvironment(), "diff", "-f", write(manifest.formatted("http: 1")));
        usher("create pool listed --directors 127.0.0.1:1 --health-service http");

        assertThat(diff.err()).contains("note: Cluster listed takes no syslog", "Devices");
        assertThat(usher("apply -f " + write(manifest.formatted("http: 2, syslog: 3")))
                        .err())
                .doesNotContain("syslog");
    }

    @Test
    void eachWayToMakeATokenWarnsAndSucceeds() throws IOException {
        createPool("logs", "syslog");
        var digests = write("t-4 sha256:" + "ab".repeat(32) + "\nt-5 sha256:" + "cd".repeat(32) + "\n");

        assertThat(warnings(post("/clusters/logs/tokens?dry_run=true", "{\"name\": \"t-1\"}")))
                .singleElement()
                .asString()
                .contains("sender_not_served", NO_HTTP);
        for (var command : List.of(
                "create token t-1 --cluster logs",
                "create token t-3 --cluster logs --digest sha256:" + "ef".repeat(32),
                "import tokens --cluster logs -f " + digests,
                "apply -f " + write("tokens: [{name: t-6, cluster: logs}]"),
                "rotate token t-1 --cluster logs")) {
            assertThat(usher(command).err()).as(command).containsOnlyOnce(NO_HTTP);
        }
        assertThat(conditionOf("logs").getString("reason")).contains("tokens t-1", NO_HTTP);
    }

    @Test
    void aReloadNamesTheStoredDevicesThatANewRouteCannotServe() throws IOException {
        createPool("reloaded", "syslog");
        post(
                "/devices",
                "{\"name\": \"fw-9\", \"type\": \"firewall\", \"address\": \"192.0.2.9\", \"cluster\": \"reloaded\"}");
        var next = Files.readString(folder.resolve("gateway.yaml"))
                .replace("cluster_of: device, service: syslog", "cluster_of: device, service: cef");

        var preview = CommandResult.of(Map.of(), "reload", "--dry-run", write(next));

        assertThat(preview.err()).contains("Cluster reloaded cannot serve Device fw-9", "lacks the service cef");
    }

    @Test
    void validateWarnsOfATokenOfTheFileAndOnlyNotesAClusterWithoutSenders() throws IOException {
        var file = write("version: 1\n" + yaml + """
                  - {name: web, directors: [{name: w, address: 127.0.0.1, services: {http: 1}}], type: pool}
                  - name: files
                    type: pool
                    directors: [{name: f, address: 127.0.0.1, services: {syslog: 2}}]
                    access: {tokens: {enabled: false, list: [{name: office, expires: unlimited, digest: "sha256:%s"}]}}
                """.formatted("12".repeat(32)));

        assertThat(usher("validate " + file).err().lines())
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).startsWith("note: Cluster web takes no syslog"),
                        line -> assertThat(line).startsWith("note: ").contains("passes only ingest protocols"),
                        line -> assertThat(line).contains("warning: ", "token office", NO_HTTP, "gateway's file"));
    }

    /// With the wizard's defaults: it requires tokens, and has no allow-list.
    private JsonObject createPool(String name, String service) {
        return post("/clusters", """
                {"name": "%1$s", "type": "pool", "health": {"check": "none"}, "access": {"tokens": {"enabled": true}},
                 "directors": [{"name": "%1$s-1", "address": "127.0.0.1", "services": {"%2$s": %3$d}}]}
                """.formatted(name, service, ports.findFree()));
    }

    private JsonObject post(String path, String json) {
        var response = gateway.adminApi().post(API + path, json);
        assertThat(response.status()).as(response.body()).isBetween(200, 201);
        return response.json();
    }

    private JsonObject patch(String path, String json) {
        var response = gateway.adminApi().patch(API + path, "*", json);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json();
    }

    private JsonObject conditionOf(String cluster) {
        return gateway.adminApi().get(API + "/clusters/" + cluster).json().getJsonObject("condition");
    }

    private static List<String> warnings(JsonObject answer) {
        return answer.getJsonArray("warnings", JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .map(warning -> warning.getString("code") + ": " + warning.getString("detail"))
                .toList();
    }

    private CommandResult usher(String command) {
        var result = CommandResult.of(gateway.commandEnvironment(), command.split(" ", -1));
        result.outWithCode(0);
        return result;
    }

    private String write(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "input", ".yaml"), text)
                .toString();
    }
}
