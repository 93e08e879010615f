package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static dev.usher.gateway.upgrade.RecordedInstallation.POSTGRESQL;
import static dev.usher.gateway.upgrade.RecordedInstallation.SQLITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.control.certificate.SidecarAccessDecision;
import dev.usher.gateway.control.cluster.ClusterSecrets;
import dev.usher.gateway.control.store.EncryptionKeyLoader;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.shared.ForwardProxy;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the stores, store copies and first users that each release has written, and finds what that release showed.
@Tag("upgrades")
class ReleasedStoresIT {

    /// Fields that show what a gateway sees or derives at the moment, and not what is stored.
    private static final Set<String> OBSERVED = Set.of(
            "condition",
            "connection",
            "state",
            "version",
            "scheduled_version",
            "config_revision",
            "drift",
            "in_flight",
            "rotation",
            "sidecar",
            "directors_up",
            "directors_down",
            "quorum",
            "roster",
            "discovery",
            "attention",
            "cluster_update_status",
            "connections");

    private static final String RECORDED_KEYS_URL = "http://127.77.0.1:901/keys";

    private final JwtSigner signer = JwtSigner.of("key", "EdDSA");

    @AutoClose
    private final StubDirector issuer = StubDirector.scripted("issuer", connection -> {
        while (connection.request() != null) {
            connection.ok(signer.keySet());
        }
    });

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theSqliteStoreOfTheLastReleaseHasEverything() throws Exception {
        assertSqliteStoreHasEverything(Release.LAST);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("olderReleases")
    void aSqliteStoreHasEverything(Release release) throws Exception {
        assertSqliteStoreHasEverything(release);
    }

    private void assertSqliteStoreHasEverything(Release release) throws Exception {
        try (var installation = new RecordedInstallation(release, SQLITE, folder);
                var connection = installation.connectToSqlite()) {
            assertEverythingIsThere(release, installation, connection);
        }
    }

    @Tag("full")
    @Test
    void thePostgresqlDumpOfTheLastReleaseHasEverything() throws Exception {
        assertDumpHasEverything(Release.LAST);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("olderReleases")
    void aPostgresqlDumpHasEverything(Release release) throws Exception {
        assertDumpHasEverything(release);
    }

    private void assertDumpHasEverything(Release release) throws Exception {
        try (var server = TestPostgresql.start();
                var installation = new RecordedInstallation(release, POSTGRESQL, folder);
                var connection = server.connect(installation.restoreInto(server))) {
            assertEverythingIsThere(release, installation, connection);
            if (release.compareTo(Release.V0_3_0) >= 0) {
                assertHistoryIsThere(installation, connection);
            }
        }
    }

    @Test
    void theStoreCopyOfTheLastReleaseIsServed() throws Exception {
        assertCopyIsServed(Release.LAST);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("olderReleases")
    void aStoreCopyIsServedWhileTheDatabaseIsAway(Release release) throws Exception {
        assertCopyIsServed(release);
    }

    private void assertCopyIsServed(Release release) throws Exception {
        try (var director = StubDirector.answering("stub");
                var installation = new RecordedInstallation(release, POSTGRESQL, folder)) {
            installation.takeDatabaseAway();
            for (var file : List.of("data/edge.store-copy.json", "answers.json", "gateway.yaml")) {
                installation.edit(file, text -> RecordedInstallation.leadingTo(director, leadingToIssuer(text)));
            }

            var gateway = installation.start();

            assertThat(gateway.output()).doesNotContain("its copy cannot be used");
            installation.awaitVerdict("127.0.0.1", installation.credential("valid"), "200");
            assertAccessRules(installation);
            assertAnswers(installation, List.of("directors", "clusters", "devices", "clusters/self-managed"));
            if (hasPools(installation)) {
                assertPoolServes(release, installation, director);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void sealedKeysOpenAndAnEnrolledSidecarStaysKnown(Release release) throws Exception {
        var installation = new RecordedInstallation(release, SQLITE, folder);
        installation.close();
        var settings = Objects.requireNonNull(GatewayConfiguration.load(folder.resolve("gateway.yaml"))
                .value()
                .store());
        var encryptor = EncryptionKeyLoader.load(settings);
        var identity = Files.readString(folder.resolve("sidecars/m-1/identity.pem"));
        var sidecar = Pem.parse(identity.substring(identity.indexOf("-----BEGIN CERTIFICATE")))
                .getFirst();

        try (var store = SqlStore.open(settings.databaseLocation(), Ticker.system())) {
            var authority = CertificateAuthority.loadOrCreate(store, encryptor, "edge", Ticker.system());
            var meshKey = store.read(rows -> rows.cluster(new ClusterName("self-managed")))
                    .join()
                    .orElseThrow()
                    .settings()
                    .coordination()
                    .tls()
                    .storedKey();

            sidecar.verify(authority.authorityCertificate().getPublicKey());
            assertThat(identity).contains("estate: " + authority.estateName());
            assertThat(authority.authoriseStream(new DirectorName("m-1"), sidecar.getPublicKey(), 0))
                    .isInstanceOf(SidecarAccessDecision.Allowed.class);
            assertThat(authority
                            .authorityCertificate(new ClusterName("managed"))
                            .getNotBefore())
                    .as("the authority of the mesh is the recorded one")
                    .isCloseTo(sidecar.getNotBefore(), 600_000);
            assertThat(new String(
                            encryptor.decrypt("cluster/self-managed/private_key", meshKey), StandardCharsets.UTF_8))
                    .contains("BEGIN PRIVATE KEY");
            if (release.compareTo(Release.V0_5_0) >= 0) {
                assertThat(authority.authoriseStream(new DirectorName("deleted"), sidecar.getPublicKey(), 0))
                        .isNotInstanceOf(SidecarAccessDecision.Allowed.class);
                var pool = store.read(rows -> rows.cluster(new ClusterName("pool")))
                        .join()
                        .orElseThrow();
                assertProxyOpens(
                        new ClusterSecrets(encryptor).open(pool.settings()), installation.credential("header"));
            }
        }
    }

    /// Its password is sealed together with its address, so no test can lead it to a stub.
    private static void assertProxyOpens(ClusterSettings pool, String password) {
        var proxy =
                Objects.requireNonNull(pool.access().tokens().issuers().get(1).proxy());
        assertThat(proxy.opened())
                .isEqualTo(ForwardProxy.parse(new SecretText("http://usher:" + password + "@127.77.0.3:908")));
    }

    static Set<Release> olderReleases() {
        return EnumSet.complementOf(EnumSet.of(Release.LAST));
    }

    private void assertEverythingIsThere(Release release, RecordedInstallation installation, Connection database)
            throws Exception {
        var incidents = hasIncidentsAndIssuers(release) ? new RecordedIncidents(folder) : null;
        if (incidents != null) {
            incidents.moveRows(database);
            leadToIssuer(installation, database);
        }
        var gateway = installation.start();
        Eventually.holds(
                "the store is read",
                LIMIT,
                () -> installation.verdict(installation.credential("valid")).equals("no_healthy_director"));

        if (incidents != null) {
            incidents.assertListedBy(installation.api);
        }
        assertAccessRules(installation);
        assertAnswers(installation, List.copyOf(answers(installation).fieldNames()));
        assertThat(installation.verdict(installation.credential("revoked"))).isEqualTo("token_revoked");
        assertThat(installation.verdict("127.0.0.1", "/declared", installation.credential("declared")))
                .isEqualTo("token_revoked");
        var login = JsonObject.of("email", "admin@localhost", "password", installation.credential("password"));
        assertThat(installation.api.post("/api/v1/sessions", login.encode()).status())
                .isEqualTo(201);
        if (hasPools(installation)) {
            try (var director = StubDirector.answering("stub")) {
                installation.leadPoolTo(director);
                assertPoolServes(release, installation, director);
            }
        }
        if (release.compareTo(Release.V0_6_0) >= 0) {
            assertRecordedChangesRevert(installation, release.compareTo(Release.V0_7_0) >= 0 ? 6 : 4);
        }
        assertThat(gateway.output()).doesNotContain("ERROR", "SEVERE", "not understood");
    }

    /// Takes back the changes that the release has recorded with their old values, and finds those values in force.
    private static void assertRecordedChangesRevert(RecordedInstallation installation, int count) throws Exception {
        var entries = answers(installation).getJsonObject("activity").getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .filter(entry -> entry.getBoolean("revertible", false))
                .toList();
        assertThat(entries).hasSize(count);

        for (var entry : entries) {
            var reverted = installation.api.post("/api/v1/activity/" + entry.getLong("id") + "/revert", "{}");
            assertThat(reverted.status()).as(reverted.body()).isEqualTo(200);
        }

        assertThat(installation.api.get("/api/v1/clusters/pool").body()).doesNotContain("127.0.0.3");
        assertThat(balancing(installation, "pool").getBoolean("fair_share")).isFalse();
        assertThat(installation.api.get("/api/v1/clusters/discovered").body()).doesNotContain("service.name");
        assertThat(installation.api.get("/api/v1/clusters/samplers").body()).doesNotContain("10.1.249.0/24");
        assertThat(installation.api.get("/api/v1/clusters/managed/tokens").body())
                .doesNotContain("Hall 9");
        assertThat(installation.api.get("/api/v1/devices/firewall").json().getString("type"))
                .isEqualTo("firewall");
    }

    private static boolean hasIncidentsAndIssuers(Release release) {
        return release.compareTo(Release.V0_4_0) >= 0;
    }

    /// Lets the pool's issuers with a `keys_url` have the keys of this test. The activity log keeps the recorded
    /// URL.
    private void leadToIssuer(RecordedInstallation installation, Connection database) throws Exception {
        RecordedInstallation.execute(
                database,
                "update cluster set settings = replace(settings, '%s', '%s')"
                        .formatted(RECORDED_KEYS_URL, leadingToIssuer(RECORDED_KEYS_URL)));
        var activity = answers(installation).getValue("activity");
        installation.edit(
                "answers.json",
                text -> new JsonObject(leadingToIssuer(text))
                        .put("activity", activity)
                        .encode());
    }

    private String leadingToIssuer(String text) {
        return text.replace(RECORDED_KEYS_URL, "http://127.0.0.1:" + issuer.port() + "/keys");
    }

    private void assertPoolServes(Release release, RecordedInstallation installation, StubDirector director) {
        installation.assertPoolSetsHeaders(director, installation.credential("tenant"));
        if (hasIncidentsAndIssuers(release)) {
            director.clearRecords();
            installation.assertPoolSetsHeaders(director, jwt("acme"));
            assertThat(installation.verdict("127.0.0.1", "/pool", jwt("stranger")))
                    .isEqualTo("jwt_subject");
            var pool = installation.api.get("/api/v1/clusters/pool").json();
            assertThat(JsonPointer.from("/services/http/compression").queryJson(pool))
                    .isEqualTo("gzip");
        }
        if (release.compareTo(Release.V0_5_0) >= 0) {
            director.clearRecords();
            installation.assertPoolSetsHeaders(director, jwtOfClient("collector"));
            assertThat(installation.verdict("127.0.0.1", "/pool", jwtOfClient("stranger")))
                    .isEqualTo("jwt_subject");
            var discovered = installation.api.get("/api/v1/clusters/discovered").json();
            assertThat(JsonPointer.from("/health/port").queryJson(discovered)).isEqualTo(907);
        }
        if (release.compareTo(Release.V0_6_0) >= 0) {
            assertThat(installation.verdict("127.0.0.3", "/pool", installation.credential("tenant")))
                    .isEqualTo("acl_denied");
        }
        if (release.compareTo(Release.V0_7_0) >= 0) {
            assertThat(balancing(installation, "pool").getBoolean("fair_share")).isTrue();
            assertThat(balancing(installation, "discovered").getString("hash_on"))
                    .isEqualTo("resource:service.name");
        }
    }

    private static JsonObject balancing(RecordedInstallation installation, String cluster) {
        return installation.api.get("/api/v1/clusters/" + cluster).json().getJsonObject("balancing");
    }

    /// Its `aud` and `sub` are not those that the issuer allows.
    private String jwtOfClient(String client) {
        long expiresMillis = System.currentTimeMillis() + Duration.ofHours(1).toMillis();
        return signer.sign(JwtSigner.claims("cognito", "other", expiresMillis)
                .put("client_id", "agents")
                .put("azp", client));
    }

    private String jwt(String namespace) {
        long expiresMillis = System.currentTimeMillis() + Duration.ofHours(1).toMillis();
        return signer.sign(JwtSigner.claims("kubernetes", namespace, expiresMillis));
    }

    /// The recorded day has one delivered request, which is stored again as of an hour ago.
    private static void assertHistoryIsThere(RecordedInstallation installation, Connection database) throws Exception {
        long hourAgo = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        var recorded = Pattern.compile("'1d', '[^']+', \\d+, ('.*agents.*')")
                .matcher(Files.readString(installation.folder.resolve("dump.sql")));
        assertThat(recorded.find()).isTrue();
        var content = recorded.group(1).replaceFirst("\"\\d+\"", "\"" + hourAgo / HistorySpan.DAY.stepMillis + "\"");
        RecordedInstallation.execute(
                database,
                "insert into gateway_overview (part, gateway, written, content) values ('1d', 'edge 00000000', "
                        + hourAgo + ", " + content + ")");

        Eventually.holds("the history has the request", LIMIT, () -> {
            var overview = installation.api.get("/api/v1/overview?history=1d").json();
            return JsonPointer.from("/listeners/0/history/per_second/delivered/count")
                                    .queryJson(overview)
                            instanceof JsonArray steps
                    && IntStream.rangeClosed(6, 8).anyMatch(back -> steps.getDouble(steps.size() - back) > 0);
        });
    }

    private static boolean hasPools(RecordedInstallation installation) throws Exception {
        return answers(installation).containsKey("clusters/pool");
    }

    private static void assertAccessRules(RecordedInstallation installation) {
        var valid = installation.credential("valid");
        assertThat(installation.verdict("127.0.0.2", "/", valid)).isEqualTo("acl_denied");
        assertThat(installation.verdict(installation.credential("scoped"))).isEqualTo("token_scope");
        assertThat(installation.verdict(installation.credential("revoked"))).isIn("token_unknown", "token_revoked");
        assertThat(installation.verdict("127.0.0.1", "/declared", installation.credential("declared")))
                .isIn("token_unknown", "token_revoked");
        assertThat(installation.verdict("127.0.0.1", "/disabled", valid)).isEqualTo("cluster_disabled");
        assertThat(installation.api.director("m-1").getString("state")).isIn("draining", "drained");
    }

    private static JsonObject answers(RecordedInstallation installation) throws Exception {
        return new JsonObject(Files.readString(installation.folder.resolve("answers.json")));
    }

    private static void assertAnswers(RecordedInstallation installation, List<String> paths) throws Exception {
        var recorded = answers(installation);
        var missing = new ArrayList<String>();
        for (var path : paths) {
            compare(
                    path,
                    recorded.getJsonObject(path),
                    installation.api.get("/api/v1/" + path).json(),
                    missing);
        }
        assertThat(missing).isEmpty();
    }

    private static boolean isObserved(String path, String field, @Nullable Object value) {
        boolean directorHealth =
                field.equals("health") && !(value instanceof JsonObject health && health.containsKey("check"));
        return directorHealth || (OBSERVED.contains(field) && !path.endsWith(".update") && !path.contains("/rollouts"));
    }

    /// The test uses the tokens itself, and the gateway may have stored that already.
    private static boolean isLaterUse(String path, @Nullable Object recorded, @Nullable Object found) {
        return path.endsWith(".last_used_at")
                && found instanceof String time
                && (recorded == null || Instant.parse(time).isAfter(Instant.parse(recorded.toString())));
    }

    /// The releases up to 0.7.0 did not store their defaults of these settings, so their rows get the present ones.
    private static boolean isChangedDefault(String path, @Nullable Object recorded, @Nullable Object found) {
        return path.endsWith(".balancing.hash_load_limit") && Objects.equals(recorded, 150) && Objects.equals(found, 0)
                || path.endsWith(".balancing.fair_share") && Objects.equals(found, true);
    }

    /// Today's answer may have more fields than the recorded one.
    private static void compare(String path, @Nullable Object recorded, @Nullable Object found, List<String> missing) {
        if (recorded instanceof JsonObject fields && found instanceof JsonObject foundFields) {
            fields.fieldNames().stream()
                    .filter(name -> !isObserved(path, name, fields.getValue(name)))
                    .forEach(name ->
                            compare(path + "." + name, fields.getValue(name), foundFields.getValue(name), missing));
        } else if (recorded instanceof JsonArray items
                && found instanceof JsonArray foundItems
                && items.size() == foundItems.size()) {
            for (int i = 0; i < items.size(); i++) {
                compare(path + "[" + i + "]", items.getValue(i), foundItems.getValue(i), missing);
            }
        } else if (!Objects.equals(recorded, found)
                && !isLaterUse(path, recorded, found)
                && !isChangedDefault(path, recorded, found)) {
            missing.add(path + ": " + found + " (expected: " + recorded + ")");
        }
    }
}
