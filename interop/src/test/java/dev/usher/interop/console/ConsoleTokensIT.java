package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The dialogs for changes that decide whose tokens and JWTs a cluster accepts.
@Tag("soak")
class ConsoleTokensIT extends BrowserTestCase {

    @Test
    void aValidTokenIsExtendedAndKeepsItsValue() {
        var path = "/clusters/fleet";
        api().post("/clusters", "{\"name\": \"fleet\", \"type\": \"pool\", \"directors\": [\"127.0.0.1:1\"]}");
        var token = api().post(path + "/tokens", "{\"name\": \"office\", \"expires\": \"3_months\"}");
        var revoked = api().post(path + "/tokens", "{\"name\": \"gone\"}");
        api().delete(path + "/tokens/" + revoked.getString("id"));
        var form = new FormPage(open(path + "/access"));

        form.click("Extend office");
        form.field("Valid from now for").selectOption("1_month");
        form.click("Extend token");
        form.assertError("Valid from now for", "would shorten token office");
        form.assertAccessibleAndFitsAPhone();
        form.field("Valid from now for").selectOption("1_year");
        form.confirm("Extend token");

        form.assertShows("office is valid until");
        var extended = api().get(path + "/tokens/" + token.getString("id"));
        assertThat(extended.getInstant("expires_at"))
                .isAfter(token.getInstant("expires_at").plus(Duration.ofDays(270)));
        assertThat(api().items(path + "/tokens")).hasSize(2);
        assertThat(form.button("Extend gone")).hasCount(0);

        form.click("Extend office");
        form.field("Valid from now for").selectOption("unlimited");
        form.confirm("Extend token");
        assertThat(form.row("office")).containsText("Does not expire");
        assertThat(form.button("Extend office")).hasCount(0);
    }

    @Test
    void aRelaysTokenOfTwoClustersIsEditedAtTheSecond() {
        for (var name : List.of("logs", "metrics")) {
            api().post(
                            "/clusters",
                            "{\"name\": \"" + name + "\", \"type\": \"pool\", \"directors\": [\"127.0.0.1:1\"]}");
        }
        api().post("/clusters/logs/tokens", """
                {"name": "relay", "tenant_from": "ns", "tenants": ["shop"], "also_in": ["metrics"]}""");
        var form = new FormPage(open("/clusters/metrics/access"));

        form.click("Edit relay");
        form.fill("Allowed tenants", "");
        form.click("Save");
        form.assertError("Allowed tenants", "ns may name");
        form.fill("Allowed tenants", "shop, team-*");
        form.confirm("Save");

        assertThat(form.row("relay")).containsText("Tenant from ns: shop, team-*");
        assertThat(form.row("relay")).containsText("In the clusters logs");
    }

    @Test
    void enablingAClusterThatSharesJwtsWithAnotherAsksFirst() {
        var pool = """
            {"name": "%s", "type": "pool", "enabled": %s, "directors": ["127.0.0.1:1"], "access": {"tokens": {"issuers":
              [{"name": "prod", "issuer": "https://127.0.0.1:1", "audience": "usher", "subjects": ["*"]}]}}}""";
        api().post("/clusters", pool.formatted("billing", true));
        api().post("/clusters", pool.formatted("rival", false));
        gateway().routes("{target: {cluster_of: token}}");
        var form = new FormPage(open("/clusters/rival"));

        form.choose("Actions", "Enable cluster");

        assertThat(form.dialog()).containsText("cluster billing can accept the same JWT");
        assertThat(api().get("/clusters/rival").getBoolean("enabled")).isFalse();
        form.confirm("Enable rival");
        assertThat(api().get("/clusters/rival").getBoolean("enabled")).isTrue();
    }
}
