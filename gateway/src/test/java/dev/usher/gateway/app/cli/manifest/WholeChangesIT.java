package dev.usher.gateway.app.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.testkit.AdminApi;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A change is checked, recorded and restored as a whole.
class WholeChangesIT extends CommandFixture {

    WholeChangesIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aLongChangeIsRecordedWholeAndBeginsWithWhatOpensAccess() {
        var blocks = IntStream.range(0, 500)
                .mapToObj(i -> "10." + i / 250 + "." + i % 250 + ".0/24")
                .toList();
        var access =
                "clusters: [{name: made, port: %d, access: {tokens: {enabled: %b}, restriction: {enabled: true, sources: [%s]}}}]";
        apply(access.formatted(9000, true, "192.0.2.1"));

        apply(access.formatted(9002, false, String.join(", ", blocks) + ", 0.0.0.0/0"));

        assertThat(newestEntry().getString("description"))
                .startsWith("access.tokens.enabled: true → false; access.restriction.sources: +0.0.0.0/0, ")
                .contains("-192.0.2.1", "port: 9000 → 9002")
                .contains(blocks);
        assertThat(newestEntry().getJsonArray("changes").encode()).contains(blocks);
        assertThat(run("get activity --export csv").ok()).contains(blocks);
        assertThat(run("get activity --limit 1").ok()).contains("+0.0.0.0/0").hasSizeLessThan(1500);

        apply(access.formatted(9002, false, String.join(", ", blocks.subList(1, 500)) + ", 0.0.0.0/0"));
        assertThat(newestEntry().encode()).contains("-10.0.0.0/24").hasSizeLessThan(500);

        run("delete cluster made --yes").ok();
        assertThat(newestEntry().encode()).contains(blocks.getLast());
    }

    @Test
    void theListsOfAManifestAreInForceUnlessItSaysOtherwise() {
        var manifest = """
                clusters: [{name: made, port: 19203, access: {restriction: {%1$s sources: [10.1.0.0/16]}, tokens: {%1$s}}}]
                tokens: [{name: branch, cluster: made}]
                """;
        apply(manifest.formatted("enabled: false,"));
        assertThat(run("describe cluster made").ok())
                .containsPattern("restriction.enabled +false")
                .containsPattern("tokens.enabled +false");

        apply(manifest.formatted(""));

        assertThat(run("describe cluster made").ok())
                .containsPattern("restriction.enabled +true")
                .containsPattern("tokens.enabled +true");
    }

    @Test
    void theFirstSourceThatACommandAddsComesIntoForce() {
        apply("clusters: [{name: made, port: 19203}]");

        run("sources add made 10.1.0.0/16 --yes").ok();

        assertThat(run("describe cluster made").ok()).containsPattern("restriction.enabled +true");
    }

    @Test
    void anExportTakesBackWhatWasAddedSinceWhileOmittedKeysStay() {
        apply("""
                clusters: [{name: made, port: 19203}, {name: spare, directors: ['127.0.0.1:81']}]
                tokens: [{name: branch, cluster: made}]
                """);
        var exported = run("export").ok();
        apply("""
                directors: [{name: alone, description: Rack 3}]
                clusters:
                  - name: made
                    directors: [{name: d-1, port: 19303, zone: a, description: Rack 4}, {name: d-2}, {name: d-3}]
                    access:
                      deny: [10.0.0.1]
                      tokens: {issuers: [{name: a, issuer: 'https://127.0.0.1:1', audience: b, subjects: [c]}]}
                  - {name: spare, discover: {dns: localhost, services: {default: 81}}}
                tokens: [{name: branch, cluster: made, attributes: {tenant: acme}, bytes_per_second: 1MiB}]
                """);
        apply("clusters: [{name: made, access: {tokens: {enabled: true}}}]");
        assertThat(run("export").ok()).contains("audience: b");

        apply(exported);

        assertThat(run("export").ok()).isEqualTo(exported);
    }

    @Test
    void entriesThatClaimTheSameThingAreRefusedBeforeAnyChange() {
        var before = newestEntry();
        var devices = IntStream.range(0, 30)
                .mapToObj(i ->
                        "- {name: fw-%d, type: firewall, address: '2001:db8::%s'}\n".formatted(i, i == 20 ? "0007" : i))
                .collect(Collectors.joining("", "devices:\n", ""));
        var others = """
                clusters:
                  - {name: one, type: pool, directors: [{name: alone}]}
                  - {name: two, type: pool, directors: [{name: alone}]}
                devices: [{name: fw, type: firewall, director: alone}]
                tokens: [{name: a, cluster: made, digest: X}, {name: b, cluster: made, digest: 'sha256:X'}]
                """.replace("X", "5e".repeat(32));

        assertThat(run("diff -f -", devices).failed(78)).contains("stdin:22:", "2001:db8::7 (", "device fw-7");
        assertThat(run("apply -f -", others).failed(78))
                .contains("clusters[1].directors[0].name: alone", "devices[0].director: alone", "tokens[1].digest");
        assertThat(run("apply -f -", twoClustersOnTheSameMachines()).failed(78))
                .contains("a unique coordination address; cluster east");
        assertThat(newestEntry()).isEqualTo(before);
    }

    @Test
    void theTypeOfADeviceIsFreeText() {
        for (var type : List.of("Firewall (PA-440)", "<b>R&D</b>: \"19\", #2", "(防火墙) 🔥")) {
            apply("devices: [{name: fw, type: '" + type + "'}]");

            assertThat(new JsonObject(run("get device fw -o json").ok()).getString("type"))
                    .isEqualTo(type);
            assertThat(run("diff -f -", run("export devices").ok()).ok()).isEmpty();
        }
        assertThat(run("apply -f -", "devices: [{name: fw, type: \"a\\nb\"}]").failed(78))
                .contains("on one line");
    }

    @Test
    void aRefusedNameGetsOneRuleAndAProposal() {
        var pool = "clusters: [{name: %s, directors: ['127.0.0.1:81']}]";
        var rule = "(expected: 3 to 64 letters, digits, '-', '_' or '.', the first one a letter or digit, such as ";

        assertThat(run("apply -f -", pool.formatted("Production EU")).failed(78))
                .contains(rule + "production-eu)");
        assertThat(run("apply -f -", pool.formatted("EU")).failed(78)).contains(rule + "eu-cluster)");
        assertThat(run("create pool Zürich/1 --directors 127.0.0.1:81").failed(2))
                .contains(rule + "zurich-1)");
        assertThat(run("create director d1").failed(1)).contains(rule + "d1-director)");
        try (var api = new AdminApi(URI.create(url).getPort(), "secret")) {
            assertThat(api.post("/api/v1/clusters", "{\"name\": \"Production EU\"}")
                            .body())
                    .contains(rule + "production-eu)");
        }
    }

    private static String twoClustersOnTheSameMachines() {
        var directors = IntStream.range(0, 6)
                .mapToObj(i -> "- {name: n-%d, type: managed, address: 127.0.9.%d, services: {http: 80}}\n"
                        .formatted(i, i % 3 + 1));
        return directors.collect(Collectors.joining("", "directors:\n", """
                clusters:
                  - {name: east, type: managed, directors: [{name: n-0}, {name: n-1}, {name: n-2}]}
                  - {name: west, type: managed, directors: [{name: n-3}, {name: n-4}, {name: n-5}]}
                """));
    }

    private void apply(String manifest) {
        run("apply -f -", manifest).ok();
    }
}
