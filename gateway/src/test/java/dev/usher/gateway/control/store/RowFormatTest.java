package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowFormatTest {

    private static final ClusterRow CLUSTER = new ClusterRow(
            ClusterFixtures.settings(new ClusterName("eu-west"), ManagementMode.MANAGED, List.of()), 4, 7);

    /// As a newer version may have written it. Writing the row must not replace what it says by defaults.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    settings | no JSON
                    settings | {"balancing": {"policy": "by_moon"}}
                    sources  | ["10.0.0.0/8 except 10.1.0.0/16"]
                    """)
    void aClusterThatCannotBeReadKeepsItsColumns(String column, String value) {
        var columns = new HashMap<>(RowFormat.CLUSTER.toColumns().apply(CLUSTER));
        assertThat(RowFormat.CLUSTER.fromColumns().apply(columns::get)).isEqualTo(CLUSTER);
        columns.put(column, value);

        var read = RowFormat.CLUSTER.fromColumns().apply(columns::get);

        assertThat(read.name()).isEqualTo(CLUSTER.name());
        assertThat(read.revision()).isEqualTo(4);
        assertThat(read.unreadable()).isNotNull();
        assertThat(RowFormat.CLUSTER.toColumns().apply(read)).isEqualTo(columns);
    }

    @ParameterizedTest
    @CsvSource({"cluster, tenants/acme", "name, tenants/acme", "listeners, 7", "sources, 7"})
    void aRevocationNeedsNothingButItsDigest(String column, String value) {
        var digest = new TokenDigest(1, 2, 3, 4);
        var token = new TokenRow(
                "a1",
                CLUSTER.name(),
                new TokenName("ci"),
                digest,
                1,
                null,
                2L,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
        var columns = new HashMap<>(RowFormat.TOKEN.toColumns().apply(token));
        columns.put(column, value);
        var reader = new TolerantRowReader();

        var read = reader.read(RowFormat.TOKEN, columns::get);

        assertThat(read.map(TokenRow::digest)).contains(digest);
        assertThat(read.map(TokenRow::revokedEpochMillis)).contains(2L);
        assertThat(reader.problems()).singleElement().asString().startsWith("token a1: " + column);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"headers\": {\"remove\": [\"Cookie\"]}"})
    void aQueryIsStoredWhereThePreviousReleaseCannotIgnoreIt(String headers) {
        var policies = SampleSettings.parse("{\"services\": {\"http\": {\"query\": [\"a={b}\"]" + headers + "}}}");
        var row = CLUSTER.withSettings(CLUSTER.settings().withPolicies(policies));

        var columns = RowFormat.CLUSTER.toColumns().apply(row);

        var service = new JsonObject(String.valueOf(columns.get("settings")))
                .getJsonObject("services")
                .getJsonObject("http");
        assertThat(service.getJsonObject("headers").getJsonArray("query")).containsExactly("a={b}");
        assertThat(RowFormat.CLUSTER.fromColumns().apply(columns::get)).isEqualTo(row);
    }

    /// Policies that are not usable leave the last ones in use, so that TLS to Directors is never weakened.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    true  | {"spool": {"size": "1GiB"}}
                    true  | {"balancing": {"policy": "by_moon", "tide_threshold": 50}}
                    true  | {"update": {"mode": "manual"}}
                    true  | {"health": {"slow_after": "1s"}, "services": {"http": {"headers": {}}}}
                    false | {"health": {"check": "quic"}}
                    false | {"services": {"http": {"protocol": "h3"}}}
                    false | {"services": {"http": {"tls": {"enabled": "pinned"}}}}
                    false | {"services": {"http": {"tls": {"enabled": true, "pin": "sha256:00"}}}}
                    """)
    void policiesAreUsableWhereWhatIsNotUnderstoodCanBeIgnored(boolean usable, String settings) {
        var columns = new HashMap<>(RowFormat.CLUSTER.toColumns().apply(CLUSTER));
        columns.put("settings", settings);

        var read = RowFormat.CLUSTER.fromColumns().apply(columns::get);

        assertThat(read.unreadable()).extracting("policiesUsable").isEqualTo(usable);
    }
}
