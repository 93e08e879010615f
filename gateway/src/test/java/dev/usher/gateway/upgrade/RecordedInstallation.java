package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;

/// One gateway's folder as `src/test/releases/record` has kept it, with new ports, and the processes started in it.
/// *Confined to the test's thread,* but for [#verdict].
final class RecordedInstallation implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);
    static final String SQLITE = "sqlite";
    static final String POSTGRESQL = "postgresql";

    /// The installation that has no store, and so keeps its incidents in a folder.
    static final String INCIDENTS = "incidents";

    /// The installation whose spools have side queues. It has no store either.
    static final String SIDE_QUEUES = "side-queues";

    private static final String RECORDED_URL = "postgresql://usher@127.0.0.1:5432/usher";
    private static final List<String> JVM_FLAGS = List.of("-Xmx192m");

    final Path folder;
    final Path fixtures;
    final int agentPort = new LocalPorts().findFree();
    final AdminApi api;

    private final JsonObject credentials;
    private final List<JavaProcess> processes = new ArrayList<>();

    /// @param kind [#SQLITE], [#POSTGRESQL], [#INCIDENTS] or [#SIDE_QUEUES]
    RecordedInstallation(Release release, String kind, Path folder) throws IOException {
        this.folder = folder;
        this.fixtures = release.fixtures().resolve(kind);
        this.credentials = new JsonObject(Files.readString(fixtures.resolve("credentials.json")));
        var ports = new LocalPorts();
        int adminPort = ports.findFree();
        this.api = new AdminApi(adminPort, credentials.getString("api"));
        copy(fixtures, folder);
        edit(
                "gateway.yaml",
                text -> text.replace(":8480", ":" + adminPort)
                        .replace(":8482", ":" + ports.findFree())
                        .replace(":5514", ":" + ports.findFree())
                        .replace(":6514", ":" + ports.findFree())
                        .replace(":8080", ":" + agentPort));
        if (kind.equals(SQLITE) || kind.equals(POSTGRESQL)) {
            edit("data/edge.store-copy.json", text -> text.replace("/FOLDER", folder.toString()));
        }
    }

    static void copy(Path fixtures, Path folder) throws IOException {
        try (var files = Files.walk(fixtures)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = folder.resolve(fixtures.relativize(file).toString().replaceFirst("\\.gz$", ""));
                Files.createDirectories(target.getParent());
                try (var stored = Files.newInputStream(file)) {
                    Files.copy(file.toString().endsWith(".gz") ? new GZIPInputStream(stored) : stored, target);
                }
            }
        }
    }

    /// `valid`, `scoped`, `revoked`, `declared` or `tenant` for an access token, the first user's `password`, or the
    /// secret of the pool's `header`.
    String credential(String name) {
        return credentials.getString(name);
    }

    void edit(String file, UnaryOperator<String> change) throws IOException {
        Files.writeString(folder.resolve(file), change.apply(Files.readString(folder.resolve(file))));
    }

    /// Loads the recorded dump into a new database, which the gateway of this folder then uses.
    DatabaseLocation.Postgresql restoreInto(TestPostgresql server) throws IOException, SQLException {
        var database = server.createDatabase();
        try (var connection = server.connect(database)) {
            execute(connection, Files.readString(folder.resolve("dump.sql")));
        }
        use(database);
        return database;
    }

    void use(DatabaseLocation.Postgresql database) throws IOException {
        edit("gateway.yaml", text -> text.replace(RECORDED_URL, TestPostgresql.url(database)));
        Files.delete(folder.resolve("data/edge.store-copy.json"));
    }

    /// Moves the store to a port on which nothing listens, as of now.
    void takeDatabaseAway() throws IOException {
        var away = "127.0.0.1:" + new LocalPorts().findFree();
        edit("gateway.yaml", text -> text.replace("127.0.0.1:5432", away));
        edit(
                "data/edge.store-copy.json",
                text -> text.replace("127.0.0.1:5432", away)
                        .replaceFirst("\"true_until\":\\d+", "\"true_until\":" + System.currentTimeMillis()));
    }

    Connection connectToSqlite() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/usher.db") + "?busy_timeout=60000");
    }

    /// Gives the recorded Directors in `text` the address and port of `director`.
    static String leadingTo(StubDirector director, String text) {
        return text.replace("127.77.0.1", "127.0.0.1").replaceAll("(http\\W+)901\\b", "$1" + director.port());
    }

    /// The same for the members of the stored clusters.
    static void leadTo(StubDirector director, Connection database) throws SQLException {
        execute(database, "update member set address = '127.0.0.1', services = '{\"http\":" + director.port() + "}'");
    }

    static void execute(Connection database, String... statements) throws SQLException {
        for (var text : statements) {
            try (var statement = database.createStatement()) {
                statement.execute(text);
            }
        }
    }

    /// Starts today's gateway, and waits until its API answers.
    JavaProcess start(String... options) {
        return awaitApi(JavaProcess.start(nextLog(), JVM_FLAGS, Usher.class, arguments(folder, options)));
    }

    JavaProcess start(Release release, String... options) {
        return awaitApi(release.start(nextLog(), JVM_FLAGS, arguments(folder, options)));
    }

    static String[] arguments(Path folder, String... options) {
        var arguments = new ArrayList<>(
                List.of("gateway", folder.resolve("gateway.yaml").toString()));
        arguments.addAll(List.of(options));
        return arguments.toArray(String[]::new);
    }

    private Path nextLog() {
        return folder.resolve("process-" + processes.size() + ".log");
    }

    private JavaProcess awaitApi(JavaProcess process) {
        processes.add(process);
        Eventually.holds("the gateway answers", LIMIT, () -> {
            assertThat(process.alive()).as(process::output).isTrue();
            return api.statusOrZero("/api/v1/status") == 200;
        });
        return process;
    }

    /// What an Agent gets on a new connection: `200`, a cause code, or `closed`.
    String verdict(String source, String path, String token) {
        try (var client = RawClient.connectFrom(source, agentPort)) {
            var response = client.send(request(path, token)).reply();
            return response.status() == 200 ? "200" : response.code();
        } catch (IOException | UncheckedIOException _) {
            return "closed";
        }
    }

    /// The same for the cluster `managed`, from the address that its allow-list has.
    String verdict(String token) {
        return verdict("127.0.0.1", "/", token);
    }

    void awaitVerdict(String source, String token, String expected) {
        Eventually.holds(source + " gets " + expected, LIMIT, () -> expected.equals(verdict(source, "/", token)));
    }

    static String request(String path, String token) {
        return "POST " + path + " HTTP/1.1\r\nHost: it\r\nAuthorization: Bearer " + token
                + "\r\nContent-Length: 0\r\n\r\n";
    }

    /// Makes `director` the only Director of the stored pool.
    void leadPoolTo(StubDirector director) {
        var path = "/api/v1/clusters/pool";
        var change = api.patch(path, api.get(path).etag(), """
                {"directors": [{"name": "p-2", "address": "127.0.0.1", "services": {"http": %d}}]}""".formatted(director.port()));
        assertThat(change.status()).as(change.body()).isEqualTo(200);
    }

    /// @param token one of the pool, with the tenant `acme`
    void assertPoolSetsHeaders(StubDirector director, String token) {
        Eventually.holds(
                "the pool serves",
                LIMIT,
                () -> verdict("127.0.0.1", "/pool", token).equals("200"));

        var request = director.received().stream()
                .filter(each -> each.line().startsWith("POST /pool"))
                .findFirst()
                .orElseThrow();
        assertThat(List.of("Authorization", "X-Licence", "X-Region", "X-Scope-OrgID"))
                .map(request::field)
                .containsExactly("Basic " + credential("header"), credential("header"), "eu-west", "acme");
    }

    /// Changes the cluster `managed`.
    AdminApi.Response changeCluster(String json) {
        var path = "/api/v1/clusters/managed";
        return api.patch(path, api.get(path).etag(), json);
    }

    @Override
    public void close() {
        processes.forEach(JavaProcess::close);
        api.close();
    }
}
