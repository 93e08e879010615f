package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Changes rows beneath a running gateway as a newer version would, with values that this one does not know.
@Tag("soak")
@Tag("upgrades")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class NewerRowsIT {

    private static final List<String> TABLES = List.of("director", "cluster", "member", "token", "device");
    private static final String METRIC = "usher_store_rows_not_understood";

    private final StubDirector director = StubDirector.answering("stub");
    private RecordedInstallation installation;
    private Connection database;
    private JavaProcess gateway;
    private String valid;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        installation = new RecordedInstallation(Release.LAST, RecordedInstallation.SQLITE, folder);
        valid = installation.credential("valid");
        database = installation.connectToSqlite();
        RecordedInstallation.leadTo(director, database);
        RecordedInstallation.execute(database, "pragma ignore_check_constraints = on");
        gateway = installation.start();
        installation.awaitVerdict("127.0.0.1", valid, "200");
        for (var table : TABLES) {
            RecordedInstallation.execute(database, "create temp table saved_" + table + " as select * from " + table);
        }
    }

    @AfterEach
    void restoreRows() throws SQLException {
        change(TABLES.stream()
                .flatMap(table ->
                        List.of("delete from " + table, "insert into " + table + " select * from saved_" + table)
                                .stream())
                .toArray(String[]::new));
        installation.awaitVerdict("127.0.0.1", valid, "200");
        Eventually.holds("all rows are understood", LIMIT, () -> rowsNotUnderstood() == 0);
    }

    @AfterAll
    void stop() throws SQLException {
        database.close();
        installation.close();
        director.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cluster  | managed  | settings = json_set(settings, '$.spool', json('{"size": "1GiB"}'))   | spool
            cluster  | managed  | settings = json_set(settings, '$.balancing.policy', 'by_moon')       | by_moon
            cluster  | managed  | settings = json_set(settings, '$.health.check', 'quic')              | quic
            cluster  | managed  | settings = 'no JSON'                                                 | settings
            cluster  | managed  | type = 'RING'                                                        | RING
            director | m-2      | type = 'DISCOVERED'                                                  | DISCOVERED
            director | spare    | services = '{"http": {"port": 80}}'                                  | services
            device   | firewall | cluster = 'tenants/acme'                                             | tenants/acme
            token    | scoped   | sources = '["country:de"]'                                           | country:de
            token    | scoped   | digest = 'blake3:00'                                                 | digest
            """)
    void accessRulesApplyBesideARowThatIsNotUnderstood(String table, String name, String change, String named)
            throws SQLException {
        change(
                "update " + table + " set " + change + " where name = '" + name + "'",
                "update cluster set sources = '[\"127.0.0.2\"]' where name = 'managed'");

        installation.awaitVerdict("127.0.0.1", valid, "acl_denied");
        installation.awaitVerdict("127.0.0.2", valid, "200");
        change("update token set revoked = 1 where name = 'valid'");
        Eventually.holds(
                "the token is refused",
                LIMIT,
                () -> installation.verdict("127.0.0.2", "/", valid).startsWith("token_"));
        assertThat(rowsNotUnderstood()).isEqualTo(1);
        assertThat(storeStatus().getInteger("rows_not_understood")).isEqualTo(1);
        assertThat(storeStatus().getJsonArray("not_understood").getString(0))
                .startsWith(table + " ")
                .contains(named);
        assertThat(gateway.output().lines()).anyMatch(line -> line.contains("not understood") && line.contains(named));
    }

    @Test
    void aSourceThatIsNotUnderstoodAdmitsNobodyAndTheOthersApply() throws SQLException {
        change("update cluster set sources = '[\"country:de\", \"127.0.0.2\"]' where name = 'managed'");

        installation.awaitVerdict("127.0.0.1", valid, "acl_denied");
        assertThat(installation.verdict("127.0.0.2", "/", valid)).isEqualTo("200");
    }

    @Test
    void aTokenWhoseScopeIsNotUnderstoodIsRefusedAndCanBeRevoked() throws SQLException {
        change("update token set sources = '[\"country:de\"]' where name = 'valid'");

        installation.awaitVerdict("127.0.0.1", valid, "token_unknown");
        var token = installation.api.get("/api/v1/clusters/managed/tokens").json().getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .filter(item -> item.getString("name").equals("valid"))
                .findFirst()
                .orElseThrow();
        assertThat(installation
                        .api
                        .delete("/api/v1/clusters/managed/tokens/" + token.getString("id"), "*")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aRevocationHoldsWhateverElseItsRowHas() throws SQLException {
        change("update token set name = 'tenants/acme', listeners = '[{}]', sources = '7' where name = 'leaked'");

        Eventually.holds("the row is read", LIMIT, () -> rowsNotUnderstood() == 1);
        assertThat(installation.verdict("127.0.0.1", "/declared", installation.credential("declared")))
                .startsWith("token_");
    }

    @Test
    void rowsThatAreNotUnderstoodAreNotOverwritten() throws SQLException {
        change(
                "update director set type = 'DISCOVERED' where name = 'spare'",
                "update member set services = json_set(services, '$.otlp', 'srv') where director = 'm-3'");
        Eventually.holds("the rows are read", LIMIT, () -> rowsNotUnderstood() == 2);

        var ofRollout = installation.api.post("/api/v1/clusters/managed/rollout/start", "{\"version\": \"1.2.0\"}");
        var ofDirector = installation.api.post("/api/v1/directors/spare/enable", "");
        var ofCluster = installation.changeCluster("{\"retry\": {\"budget_percent\": 11}}");

        assertThat(List.of(ofRollout, ofDirector, ofCluster)).allSatisfy(response -> {
            assertThat(response.status()).as(response.body()).isEqualTo(409);
            assertThat(response.json().getString("code")).isEqualTo("written_by_newer_version");
        });
    }

    private void change(String... statements) throws SQLException {
        RecordedInstallation.execute(database, "begin immediate");
        RecordedInstallation.execute(database, statements);
        RecordedInstallation.execute(
                database,
                "update counter set value = value + 1 where kind in ('directors', 'clusters', 'tokens', 'devices')",
                "commit");
    }

    private int rowsNotUnderstood() {
        return installation.api.metrics().getOrDefault(METRIC, 0.0).intValue();
    }

    private JsonObject storeStatus() {
        return installation.api.get("/api/v1/status").json().getJsonObject("store");
    }
}
