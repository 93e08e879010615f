package dev.usher.gateway.app.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceSettings;
import dev.usher.gateway.app.cli.base.JsonToYaml;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("soak")
class ManifestCommandIT extends CommandFixture {

    ManifestCommandIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void appliesTheDocumentedFileOnceAndShowsNoKey() throws IOException {
        var keys = TestMeshAuthority.selfSigned("CN=south", "EC");
        var key = TestMeshAuthority.pem(keys.key());
        Files.writeString(
                folder.resolve("south.crt"), TestMeshAuthority.pem(keys.chain().getFirst()));
        environment.put("SOUTH_KEY", key);
        var file = Files.writeString(
                folder.resolve("south.yaml"),
                Files.readString(Path.of("../docs/operate/command-line.md"))
                        .replaceFirst("(?s).*```yaml\n(.*?)```.*", "$1"));
        run("diff -f " + file).failed(1);
        assertThat(run("get clusters").ok()).doesNotContain("south");

        var first = run("apply -f " + file);
        assertThat(first.failed(1)).contains("south-1, south-2, south-3 not connected", "--wait");
        var out = first.out() + run("apply -f " + file).ok();

        assertThat(out)
                .containsSubsequence(
                        "+ tls.private_key: (not shown)",
                        "south-3 created",
                        "cluster south created",
                        "router-2 created",
                        "south/branches created; its value")
                .doesNotContain(key.lines().toList().get(1));
        var activity = run("get activity").ok();
        assertThat(run("apply -f " + file).ok().lines()).hasSize(6).allMatch(line -> line.endsWith(" unchanged"));
        assertThat(run("get activity").ok()).isEqualTo(activity);
        run("disable cluster south").ok();
        var exported = run("export").ok();
        assertThat(exported).contains("BEGIN CERTIFICATE", "1_year").doesNotContain("PRIVATE", "eu-west");
        assertThat(run("diff -f -", exported).ok()).isEmpty();
    }

    @Test
    void defaultsAreShownAndExported() {
        assertThat(run("describe cluster made").ok())
                .containsPattern("balancing.rebalance.delay +10s")
                .containsPattern("health.silence_timeout +10s");
        assertThat(run("export").ok()).contains("least_requests", "weight: 100", "rebalance", "silence_timeout");
    }

    @Test
    void aDescriptionStaysTextThroughExportAndApply() {
        var text = "<b>Rack</b> \"4\": ${ROW} # é\nnull";
        var typed = Json.encode(text).replace("${", "$${");
        run(
                        "apply -f -",
                        "clusters: [{name: made, directors: [{name: d-1, description: " + typed
                                + "}, {name: d-2, description: 2.10}, {name: d-3}]}]")
                .ok();
        var exported = run("export").ok();
        run("delete cluster made --yes").ok();
        run("delete directors d-1 d-2 d-3 --yes").ok();
        sleeper = _ -> Stream.of("d-1", "d-2", "d-3").forEach(this::connect);

        run("apply -f - --wait 1m", exported).ok();

        assertThat(new JsonObject(run("describe director d-1 -o json").ok()).getString("description"))
                .isEqualTo(text);
        assertThat(run("describe director d-2").ok()).containsPattern("description +2.10");
        assertThat(run("diff -f -", exported).ok()).isEmpty();
        assertThat(exported).doesNotContain("description: null");
    }

    @Test
    void anExportRestoresDeletedObjects() {
        var exported = run("export").ok();
        run("delete cluster made --yes").ok();
        run("delete directors d-1 d-2 d-3 --yes").ok();

        sleeper = _ -> Stream.of("d-1", "d-2", "d-3").forEach(this::connect);
        run("apply -f - --wait 1m", exported).ok();

        assertThat(run("export").ok()).isEqualTo(exported);
    }

    @Test
    void changesInTheOrderOfDependencies() {
        run("create device fw --type firewall --cluster made").ok();
        var manifest = """
    devices: [{name: fw, director: later}]
    clusters: [{name: made, enabled: false, access: {tokens: {enabled: true}}}]
    directors: [{name: later, type: managed}]
    """;

        assertThat(run("apply -f -", manifest).ok())
                .containsSubsequence(
                        "- enabled: true\n+ enabled: false",
                        "- cluster: made\n+ director: later",
                        "later created",
                        "made changed",
                        "fw changed");

        assertThat(run("diff -f -", manifest).ok()).isEmpty();
        environment.put("USHER_API_TOKEN", "wrong");
        run("diff -f -", manifest).failed(3);
    }

    @Test
    void reportsAllMistakesWithTheirLinesAndChangesNothing() {
        run("create token old --cluster made").ok();

        var err = run("apply -f -", """
    directors:
      - {name: fine, type: managed}
      - {name: d-1, port: 9}
    clusters:
      - {name: made, prot: 1}
      - {name: few, type: managed, directors: [{name: nobody}]}
    tokens:
      - {name: old, cluster: made, sources: [10.0.0.1]}
      - {name: new, cluster: few, expires: soon}
    """).failed(78);

        assertThat(err)
                .containsSubsequence(
                        "stdin:3:17: directors[1].port: 9 (",
                        "stdin:5:18: clusters[0].prot: unknown key",
                        "clusters[1].directors[0].name: nobody",
                        "stdin:8:",
                        "cannot be changed",
                        "stdin:9:");
        assertThat(run("get directors").ok()).doesNotContain("fine");
        assertThat(run("apply -f -", "devices: [{name: a}, {name: a}, {name: ../b}]\nkind: x")
                        .failed(78))
                .contains("a twice", "../b (", "stdin:2:1: kind");
        assertThat(run("apply -f -", "version: 1\nlisteners: []").failed(78)).contains("a gateway's file");
        assertThat(run("apply -f -", "clusters:\n- tls:\n    ca: ${env:NONE}").failed(78))
                .contains("stdin:3:5:", "variable");
    }

    @Test
    void aChangeAfterThePlanIsNotOverwritten() throws IOException {
        var client = new AdminApiClient(
                URI.create(environment.getOrDefault("USHER_ADMIN_URL", "")),
                AdminApiClient.bearer("token", environment.getOrDefault("USHER_API_TOKEN", "")),
                null);
        var entries = ManifestEntry.of(
                List.of(new YamlDocument("", "directors: [{name: alone, port: 9}]", folder, Map.of())));
        var change = new ManifestPlanner(client, entries, time, _ -> {})
                .plan(Map.of())
                .getFirst();

        run("disable director alone").ok();

        assertThatThrownBy(() -> change.execute(client)).hasMessageContaining("412");
    }

    @Test
    void editKeepsARefusedText() throws IOException {
        environment.put("EDITOR", "sed -i 's/port: 19209/port: many # mine/'");

        var err = run("edit director alone").failed(1);

        var kept = Path.of(err.lines().findFirst().orElseThrow().replaceFirst(".* -f ", ""));
        var lines = Files.readAllLines(kept);
        Files.delete(kept);
        assertThat(lines.get(1)).startsWith("#> line 7: directors[0].port:");
        assertThat(lines.get(6)).endsWith("port: many # mine");
    }

    @Test
    void editShowsAConflictAndKeepsBothChanges() throws Exception {
        var edit = openEditor();

        run("apply -f -", run("export cluster made").ok().replace("19205", "19305"))
                .ok();
        Files.createFile(folder.resolve("go"));

        assertThat(edit.get(1, TimeUnit.MINUTES).ok()).contains("made changed");
        assertThat(folder.resolve("shown")).content().contains("#> + directors[d-2].port: 19305", "port: 19303");
        assertThat(run("export cluster made").ok()).contains("19303", "19305");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void editKeepsAnObjectCreatedAgain(boolean sameRevision) throws Exception {
        var edit = openEditor();
        var manifest = run("export cluster made").ok().replace("19205", "19305");
        run("delete cluster made --yes").ok();
        run("apply -f -", manifest).ok();
        if (!sameRevision) {
            run("disable cluster made").ok();
        }
        var theirs = run("export").ok();
        Files.createFile(folder.resolve("go"));

        var err = edit.get(1, TimeUnit.MINUTES).failed(1);

        var kept = Path.of(err.replaceFirst("(?s).* -f (\\S+).*", "$1"));
        assertThat(kept).content().contains("19303");
        Files.delete(kept);
        assertThat(err).contains("created again");
        assertThat(run("export").ok()).isEqualTo(theirs);
    }

    @Test
    void applyKeepsAnObjectCreatedAgainWhileItWaits() {
        run("create device fw --type old").ok();
        var manifest = run("export").ok().replace("type: old", "type: mine");
        run("delete cluster made --yes").ok();
        run("delete directors d-1 d-2 d-3 --yes").ok();
        sleeper = _ -> {
            run("delete device fw --yes").ok();
            run("create device fw --type theirs").ok();
            Stream.of("d-1", "d-2", "d-3").forEach(this::connect);
        };

        assertThat(run("apply -f - --wait 1m", manifest).failed(1)).contains("created again");
        assertThat(run("get device fw").ok()).contains("theirs");
    }

    @Test
    void directorsFollowThePortOfTheirCluster() {
        run("apply -f -", "clusters: [{name: made, port: 19203}]").ok();
        var moved = run("export").ok().replaceFirst("(?s)(clusters:.*?)19203", "$119303");

        assertThat(run("apply -f -", moved).ok())
                .contains("+ directors[d-1].port: 19303")
                .doesNotContain("[d-2]");
        assertThat(run("diff -f -", moved).ok()).isEmpty();

        environment.put("EDITOR", "sed -i 's/^    port: 19303/    port: 19403/'");
        assertThat(run("edit cluster made").ok()).contains("+ directors[d-1].port: 19403");
    }

    @Test
    void eachApplyWarnsOnceWhetherItCreatesOrChangesNothing() {
        var manifest = """
            directors: [{name: fresh, type: self_managed, address: 127.0.0.77, services: {http: 80}}]
            clusters:
              - name: jwt
                type: pool
                directors: [{name: fresh}]
                access:
                  tokens:
                    enabled: true
                    issuers: [{name: a, issuer: 'https://127.0.0.1:1', audience: b, subjects: ['c, d']}]
            """;

        for (var outcome : List.of("created", "unchanged")) {
            var result = run("apply -f -", manifest);

            assertThat(result.ok()).contains("cluster jwt " + outcome);
            assertThat(result.err()).containsOnlyOnce("subjects: c, d is taken literally");
        }
    }

    @Test
    void editNamesDeletedKeysWhoseValuesWouldStay() throws IOException {
        run("apply -f -", "clusters: [{name: made, plaintext: accepted}]").ok();
        environment.put("EDITOR", "sed -i '/plaintext:/d; /enabled: false/d; /19205/d; / path:/d; / ca:/d'");

        var err = run("edit cluster made").failed(1);

        Files.delete(Path.of(err.lines().findFirst().orElseThrow().replaceFirst(".* -f ", "")));
        assertThat(err)
                .contains("plaintext: deleted", "tls.enabled: deleted", "directors[1].port: deleted")
                .doesNotContain("health.path", "tls.ca");
    }

    @Test
    void aReferenceDisclosesNothing() {
        environment.putAll(Map.of("PLAIN", "hunter2", "PEM", "hunter2\n-----BEGIN hunter2-----"));
        assertThat(run("diff -f -", "devices: [{name: leak, type: '${env:PEM}'}]")
                        .failed(78))
                .contains("devices[0].type: a reference (")
                .doesNotContain("hunter2");
        var all = "clusters: [{name: made, tls: {certificate: X, private_key: X, ca: X, also_trusted: X}}]";
        assertThat(run("diff -f -", all.replace("X", "'${env:PEM}'")).failed(78))
                .contains("tls.certificate")
                .doesNotContain("hunter2");
        for (var key : List.of("certificate", "private_key", "ca", "also_trusted")) {
            for (var rest : List.of("'${env:PLAIN}'", "'${env:PEM}'", "'${env:PEM}', enabled: true")) {
                var result = run("diff -f -", "clusters: [{name: made, tls: {" + key + ": " + rest + "}}]");
                assertThat(result.out() + result.err()).doesNotContain("hunter2", "a reference (");
            }
        }
    }

    @Test
    void textFromTheGatewayIsNoReference() {
        var hostile = JsonObject.of("type", "${env:PRIVATE}");
        var text = JsonToYaml.convert(ResourceSettings.exported(ResourceKind.DEVICE, hostile));
        var document = new YamlDocument("", text, folder, Map.of("PRIVATE", "leaked"));
        assertThat(document.values()).containsEntry("type", "${env:PRIVATE}");

        var manifest = "clusters: [{name: made, health: {path: '/$${x}$$${y}'}}]";
        assertThat(run("apply -f -", manifest).ok()).contains("+ health.path: /${x}$${y}");
        assertThat(run("diff -f -", run("export").ok()).ok()).isEmpty();
        environment.put("EDITOR", "sed -i s/19203/19303/");
        assertThat(run("edit cluster made").ok()).contains("made changed").doesNotContain("health");
    }

    @Test
    void anExpiredTokenIsAMistakeAndIsNotExported() {
        var manifest = "tokens: [{name: brief, cluster: made, expires: 1_month}]";
        run("apply -f -", manifest).ok();

        commandTime = new FakeTicker();
        commandTime.advance(Duration.ofDays(36_500));

        assertThat(run("diff -f -", manifest).failed(78)).contains("brief has expired");
        assertThat(run("export").ok()).doesNotContain("brief");
    }

    @Test
    void aMergeKeepsTheAdditionsAndRemovalsOfBoth() {
        var base = sources("a", "b", "c");
        var theirs = sources("b", "c", "d");

        assertThat(ResourceSettings.merge(base, sources("a", "c", "e"), theirs)).isEqualTo(sources("c", "d", "e"));
        assertThat(ResourceSettings.merge(base, new JsonObject().putNull("sources"), theirs))
                .isEqualTo(sources("d"));
    }

    /// Edits a port of the cluster; the editor closes when the file `go` exists.
    private CompletableFuture<Result> openEditor() throws Exception {
        var script = Files.writeString(folder.resolve("editor"), """
    cd "$(dirname "$0")"
    cp "$1" shown
    for i in $(seq 1200); do [ -e go ] || sleep 0.05; done
    sed -i s/19203/19303/ "$1"
    """);
        environment.put("EDITOR", "sh " + script);
        var edit = CompletableFuture.supplyAsync(() -> run("edit cluster made"), Thread.ofPlatform()::start);
        Eventually.holds("the editor is open", Duration.ofMinutes(1), () -> Files.exists(folder.resolve("shown")));
        return edit;
    }

    private static JsonObject sources(String... sources) {
        return JsonObject.of("sources", new JsonArray(List.of(sources)));
    }
}
