package dev.usher.gateway.app.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.app.cli.rollout.RandomUpdates;
import dev.usher.gateway.testkit.SeededRuns;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class RevertCommandIT extends CommandFixture {

    RevertCommandIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aChangeAndItsRevertGiveTheEarlierExport() {
        changeAndRevert(8);
    }

    @Test
    void manyChangesAndTheirRevertsGiveTheEarlierExports() {
        changeAndRevert(100);
    }

    /// Each change is made again by the export after it, so that the next one starts from another state.
    private void changeAndRevert(int seeds) {
        apply(RandomUpdates.OBJECTS);
        var reverts = new AtomicInteger();
        SeededRuns.forAll(seeds, random -> {
            var before = export();
            var manifest = new RandomUpdates(random).next();
            long entry = apply(manifest);
            var after = export();
            if (!after.equals(before)) {
                revert(entry).ok();
                reverts.incrementAndGet();
                assertThat(export()).as(manifest).isEqualTo(before);
                run("apply -f -", after).ok();
                assertThat(export()).as(manifest).isEqualTo(after);
            }
        });
        assertThat(reverts).hasValueGreaterThan(seeds / 2);
    }

    @Test
    void aRevertShowsItselfAsksAndKeepsLaterChangesOfOtherValues() {
        long first = change("access: {deny: [10.0.0.1, 10.0.0.2]}");
        long second = change("access: {deny: [10.0.0.2]}, retry: {budget_percent: 1}");
        long last = change("access: {deny: [10.0.0.2, 10.0.0.3]}, port: 9000");

        assertThat(revert(first).failed(1)).contains("access.deny: 10.0.0.1 changed since", "409 changed_since");
        assertThat(run("revert " + second + " --dry-run").ok()).contains("~ access.deny: +10.0.0.1\n", "would refuse");
        assertThat(run("revert " + second, "n\n").failed(1))
                .containsSubsequence("+10.0.0.1", "would refuse", "Nothing was reverted");
        assertThat(newestEntry().getLong("id")).isEqualTo(last);
        run("revert " + second, "y\n").ok();

        assertThat(newestEntry().getString("description"))
                .isEqualTo("access.deny: +10.0.0.1; retry.budget_percent: 1 → 20; reverts: entry " + second);
        assertThat(export()).containsSubsequence("port: 9000", "10.0.0.1", "10.0.0.2", "10.0.0.3");
        assertThat(revert(second).failed(1)).contains("retry.budget_percent changed since");
        assertThat(revert(999).failed(1)).contains("entry_not_found");
        assertThat(run("revert 2027-01-03T08:51:10Z").failed(2))
                .contains("2027-01-03T08:51:10Z (expected: a number from the column ID of usher get activity)");
    }

    @Test
    void secretsAreNeverRecordedSoARevertCanOnlyRemoveThem() {
        var keys = TestMeshAuthority.selfSigned("CN=made", "EC");
        var key = TestMeshAuthority.pem(keys.key());
        var tls = JsonObject.of(
                "enabled",
                true,
                "private_key",
                key,
                "certificate",
                TestMeshAuthority.pem(keys.chain().getFirst()));
        var secrets =
                "services: {http: {compression: %s, headers: {set: {Authorization: %2$s}}}}, access: {tokens: {issuers: ["
                        + "{name: a, issuer: 'https://127.0.0.1:1', audience: b, subjects: [c], proxy: 'http://u:%2$s@127.0.0.1:2'}]}}";
        var before = export();

        long added = change("tls: " + tls.encode() + ", " + secrets.formatted("none", "hunter1"));
        revert(change(secrets.formatted("gzip", "hunter1"))).ok();
        revert(added).ok();
        assertThat(export()).isEqualTo(before);

        added = change(secrets.formatted("none", "hunter1"));
        assertThat(revert(change(secrets.formatted("none", "hunter2"))).failed(1))
                .contains("Authorization needs its earlier secret", "issuers.a.proxy needs its earlier secret");
        assertThat(revert(added).failed(1)).contains("Authorization changed since");
        assertThat(revert(change("services: null")).failed(1)).contains("needs its earlier secret");
        assertThat(run("get activity -o json").ok())
                .doesNotContain("hunter", key.lines().toList().get(1));
    }

    @Test
    void aRevertRevivesNothingAndLeavesANamesakeAlone() {
        apply(RandomUpdates.OBJECTS);
        long device = apply("devices: [{name: fw, type: router}]");
        long token = apply("tokens: [{name: branch, cluster: made, attributes: {tenant: a}}]");
        run("delete device fw --yes").ok();
        run("create device fw --type router").ok();
        run("delete token branch --cluster made --yes").ok();

        assertThat(revert(newestEntry().getLong("id")).failed(1)).contains("revoked stays so");
        assertThat(revert(token).failed(1)).contains("a token that was revoked");
        assertThat(revert(device).failed(1)).contains("fw, which was deleted");
    }

    @Test
    void aRevertStartsNoRollout() {
        var update = "update: {mode: auto, method: immediate, version: %s}";
        revert(change(update.formatted("1.0.0"))).ok();
        change(update.formatted("1.0.0"));

        assertThat(revert(change(update.formatted("1.1.0"))).failed(1)).contains("could start a rollout to 1.0.0");
        revert(change("access: {tokens: {enabled: true}}")).ok();
        assertThat(revert(change("update: null")).failed(1)).contains("could start a rollout to 1.1.0");
    }

    private long change(String keysOfCluster) {
        return apply("clusters: [{name: made, " + keysOfCluster + "}]");
    }

    /// Returns the id of the newest entry.
    private long apply(String manifest) {
        run("apply -f -", manifest).ok();
        return newestEntry().getLong("id");
    }

    private Result revert(long entry) {
        return run("revert " + entry + " --yes");
    }

    private String export() {
        return run("export").ok();
    }
}
