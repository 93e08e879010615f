package dev.usher.gateway.app.cli.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The keys `tenant_from`, `tenants` and `also_in` of stored tokens, in commands and manifests.
class TeamTokensIT extends CommandFixture {

    private static final String POOL =
            "clusters: [{name: metrics, type: pool, directors: [{name: vm, address: 127.0.0.1, services: {http: 1}}]}]\n";
    private static final String RELAY = "create token relay --cluster made ";

    TeamTokensIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aRelaysTenantsSurviveARotationAndAreRestoredByAnExportAndARevert() {
        run(RELAY + "--tenant-from k8s.namespace.name --tenants shop,team-*").ok();
        assertThat(newestEntry().getString("description"))
                .endsWith("tenant_from: k8s.namespace.name; tenants: shop, team-*");
        run("rotate token relay").ok();
        var exported = run("export tokens").ok();

        apply("tokens: [{name: relay, cluster: made, tenants: [pay]}]");
        assertThat(run("describe token relay").ok()).contains("Tenants from k8s.namespace.name:\n  pay\n");
        apply("tokens: [{name: relay, cluster: made, tenant_from: null, tenants: []}]");
        assertThat(token("relay").getString("tenant_from")).isNull();
        var withoutTenants = run("export tokens").ok();
        run("revert " + newestEntry().getString("id") + " -y").ok();
        assertThat(token("relay").getJsonArray("tenants")).containsExactly("pay");

        apply(withoutTenants);
        assertThat(token("relay").getString("tenant_from")).isNull();
        apply(exported);
        assertThat(token("relay").getJsonArray("tenants")).containsExactly("shop", "team-*");
        assertThat(token("relay").getJsonArray("sources")).isEmpty();
    }

    @Test
    void halfASelectionAndUnsafeTenantsAreRefused() {
        var line = "relay " + TestGatewayOptions.digest("relay");

        assertThat(run(RELAY + "--tenant-from ns").failed(1)).contains("tenants: missing", "that ns may name");
        assertThat(run(RELAY + "--tenants shop").failed(1)).contains("--tenant-from: missing beside tenants");
        assertThat(run(RELAY + "--tenant-from ns --tenants shop|pay,..,team-.*").failed(1))
                .contains("\"shop|pay\" (expected", "\"..\" (expected", "\"team-.*\" (expected");
        assertThat(run("import tokens --cluster made -f -", line + " tenant_from=ns")
                        .failed(2))
                .contains("attribute tenant_from", "by flags");
        assertThat(run("import tokens --cluster made -f - --tenant-from ns --tenants *", line)
                        .ok())
                .startsWith("1 imported");
        assertThat(token("relay").getJsonArray("tenants")).containsExactly("*");
    }

    @Test
    void bothClustersListAndLogATokenThatIsExportedOnce() {
        run("create token shop --cluster made").ok();
        apply(POOL + "tokens: [{name: shop, cluster: made, also_in: [metrics]},"
                + " {name: pay, cluster: made, also_in: [metrics]}]");

        assertThat(run("get tokens --cluster metrics").ok()).contains("shop", "pay");
        assertThat(run("export tokens").ok()).containsOnlyOnce("name: shop");
        assertThat(run("diff -f -", run("export").ok()).code()).isZero();
        run("rotate token shop --cluster metrics").ok();
        assertThat(token("shop").getJsonArray("also_in")).containsExactly("metrics");
        run("token revoke metrics " + token("pay").getString("id")).ok();

        assertThat(run("export tokens").ok()).doesNotContain("pay");
        for (var cluster : new String[] {"made", "metrics"}) {
            assertThat(run("get activity --object " + cluster + " -o json").ok())
                    .contains("changed token shop", "created token pay", "rotated token shop", "revoked token pay");
        }
    }

    @Test
    void aNameIsUniqueInEveryClusterOfAToken() {
        apply(POOL);
        run("create token shop --cluster made --also-in metrics").ok();
        run("create token pay --cluster metrics").ok();

        assertThat(run("create token shop --cluster metrics").failed(1)).contains("a unique name");
        assertThat(run("create token pay --cluster made --also-in metrics").failed(1))
                .contains("metrics has another token named pay");
        assertThat(run("create token a --cluster made --also-in made,gone").failed(1))
                .contains("made twice", "gone (expected: the name of a stored cluster)");
    }

    @Test
    void aDeletedClusterLeavesItsTokensToTheOtherAndItsNamesakeGetsNone() {
        apply(POOL);
        run("create token shop --cluster made --also-in metrics").ok();
        run("create token pay --cluster metrics --also-in made").ok();

        run("delete cluster metrics -y").ok();
        apply(POOL);

        assertThat(run("get tokens --cluster metrics").ok()).doesNotContain("shop", "pay");
        for (var name : new String[] {"shop", "pay"}) {
            assertThat(token(name).getString("cluster")).isEqualTo("made");
            assertThat(token(name).getJsonArray("also_in")).isEqualTo(JsonArray.of());
        }
    }

    private void apply(String manifest) {
        run("apply -f -", manifest).ok();
    }

    private JsonObject token(String name) {
        return new JsonObject(run("describe token " + name + " -o json").ok());
    }
}
