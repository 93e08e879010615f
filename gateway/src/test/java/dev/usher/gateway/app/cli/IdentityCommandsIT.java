package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.TestCertificates;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityCommandsIT extends CommandFixture {
    private static final String CLUSTER = "clusters: [{name: made, services: {http: {headers: {set: {%s}}}}}]";

    IdentityCommandsIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void attributesAreGivenChangedAndRemoved() {
        var token = "tokens: [{name: t, cluster: made, attributes: %s}]";
        run("create token t --cluster made --attribute tenant=acme").ok();
        assertThat(run("diff -f -", run("export").ok()).ok()).isEmpty();

        environment.put("EDITOR", "sed -i s/acme/globex/");
        run("edit token t --cluster made").ok();
        assertThat(run("get activity").ok()).contains("attributes.tenant: acme → globex");
        assertThat(run("apply -f -", token.formatted("{tenant: \"a\\r\\nb\"}")).failed(78))
                .contains("attributes.tenant", "on one line");

        assertThat(run("apply -f -", token.formatted("null")).ok()).contains("- attributes.tenant: globex");
        assertThat(run("export").ok()).contains("attributes: {}");
    }

    @Test
    void issuersAreStoredAndCannotNameAFile() {
        var manifest = "clusters: [{name: made, access: {tokens: {enabled: true, issuers: [%s]}}}]";
        var issuer =
                "{name: p, issuer: 'https://a.test', audience: u, subjects: [a], attributes: {t: {claim: /a}, r: eu}}";

        run("apply -f -", manifest.formatted(issuer)).ok();
        assertThat(run("diff -f -", manifest.formatted(issuer)).ok()).isEmpty();
        assertThat(run("diff -f -", run("export").ok()).ok()).isEmpty();
        assertThat(run("export").ok()).contains("claim: \"/a\"");
        assertThat(run("describe cluster made").ok() + run("get activity").ok()).contains("https://a.test");
        Map.of(
                        "subjects: [a], keys_file: /k",
                        "cannot name a file",
                        "subjects: [a], credential_file: /k",
                        "cannot name a file",
                        "subjects: [a], ca: '$${file:/k}'",
                        "ca: ",
                        "subjects: [a], keys_url: 'http://a.test'",
                        "only on loopback",
                        "subjects: []",
                        "subjects: missing")
                .forEach((keys, problem) -> assertThat(
                                run("apply -f -", manifest.formatted(issuer.replace("subjects: [a]", keys)))
                                        .failed(78))
                        .contains(problem));

        run("apply -f -", manifest.formatted(issuer.replace(", r: eu", ""))).ok();
        assertThat(run("export").ok()).doesNotContain("r: eu");
        environment.put("CA", new TestCertificates().caPem());
        run("apply -f -", manifest.formatted(issuer.replace("[a]", "[a], ca: '${env:CA}'")))
                .ok();
        assertThat(run("export").ok()).contains("BEGIN CERTIFICATE");
        run("apply -f -", manifest.formatted("")).ok();
        assertThat(run("export").ok()).doesNotContain("a.test");
    }

    @Test
    void aProxysPasswordSurvivesRoundTripsAndIsNeverShown() {
        var manifest = """
                clusters: [{name: pool, directors: ['127.0.0.1:1'], access: {tokens: {issuers: [
                  {name: p, issuer: 'https://a.test', audience: u, subjects: [a], subject_claim: azp,
                   proxy: 'http://ada:${env:KEY}@proxy.test:3128'}]}}}]""";
        environment.putAll(Map.of("KEY", "hunter2", "EDITOR", "sed -i s/azp/oid/"));
        assertThat(run("apply -f -", manifest).failed(78)).contains("--read-secrets");

        var shown = run("apply --read-secrets -f -", manifest).ok()
                + run("edit cluster pool").ok();
        var exported = run("export").ok();
        assertThat(exported).contains("http://(not shown)@proxy.test:3128");
        assertThat(run("diff -f -", exported).ok()).isEmpty();
        manifest = manifest.replace("azp", "oid");
        assertThat(run("diff --read-secrets -f -", manifest).ok()).isEmpty();
        assertThat(run("apply -f -", exported.replace("proxy.test", "other.test"))
                        .failed(78))
                .contains("issuers[0].proxy", "none is stored");
        environment.put("KEY", "hunter3");
        shown += run("apply --read-secrets -f -", manifest).ok()
                + run("get activity").ok();

        assertThat(shown + exported + run("describe cluster pool").ok())
                .contains("issuers.p.proxy: replaced (not shown)", "not shown (access.tokens.issuers[p].proxy)")
                .doesNotContain("hunter");
        assertThat(run("apply -f -", manifest.replace("${", "$${")).failed(78)).contains("the value itself");
    }

    @Test
    void secretsSurviveRoundTripsAndAreNeverShown() {
        var manifest =
                CLUSTER.formatted("A: 'x ${env:KEY}', Authorization: hunter2, B: plain, C: {token_attribute: t}");
        environment.putAll(Map.of("KEY", "hunter3", "EDITOR", "sed -i s/plain$/edited/"));
        assertThat(run("apply -f -", manifest).failed(78)).contains("--read-secrets");

        var shown = run("apply --read-secrets -f -", manifest).ok()
                + run("edit cluster made").ok();
        var exported = run("export").ok();
        assertThat(run("diff -f -", exported).ok()).isEmpty();
        manifest = manifest.replace("plain", "edited");
        assertThat(run("diff --read-secrets -f -", manifest).ok()).isEmpty();
        environment.put("KEY", "hunter4");
        shown += run("apply --read-secrets -f -", manifest).ok()
                + run("get activity").ok();
        run("delete cluster made --yes").ok();
        Stream.of("d-1", "d-2", "d-3").forEach(this::connect);
        assertThat(run("apply -f -", exported).failed(78)).contains("headers.set.Authorization", "none is stored");
        shown += run("apply -f -", exported.replace("(not shown)", "hunter5")).ok();

        assertThat(shown + exported + run("describe cluster made").ok())
                .contains("headers.set.A: replaced (not shown)")
                .doesNotContain("hunter");
    }

    @Test
    void theApiRefusesBadHeadersWithoutShowingThem() {
        Map.of(
                        "A: \"hunter\\r\\nB: c\"",
                        "on one line",
                        "A: '$${env:HOME}'",
                        "the value itself",
                        "A: {secret: '$${file:hunter}'}",
                        "the value itself",
                        "A: {secret: hunter, token_attribute: t}",
                        "beside secret",
                        "A: null",
                        "missing",
                        "A-b: x, a_B: y",
                        "a-b twice",
                        "Content_Length: 1",
                        "cannot be set",
                        "X-Usher-Token-Name: x",
                        "cannot be set")
                .forEach((set, problem) -> assertThat(
                                run("apply -f -", CLUSTER.formatted(set)).failed(78))
                        .contains(problem)
                        .doesNotContain("hunter"));
    }
}
