package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.StoreTestCase.LIMIT;
import static dev.usher.gateway.control.store.sql.StoreTestCase.get;
import static dev.usher.gateway.testkit.TestPostgresql.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Connects to PostgreSQL in the ways that operators and providers set it up.
@Tag("full")
class PostgresqlConnectionIT {

    private static final String LOGIN = "postgresql://usher:" + TestPostgresql.PASSWORD + "@";
    private static final TestCertificates AUTHORITY = new TestCertificates();

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable TestPostgresql server;
    private static DatabaseLocation.@Nullable Postgresql shared;

    @BeforeAll
    static void startServer() throws Exception {
        server = TestPostgresql.start();
        shared = server().createDatabase();
        var issued = AUTHORITY.issue(folder, "server", "localhost");
        Files.writeString(folder.resolve("ca.crt"), AUTHORITY.caPem());
        server().writeFile("server.crt", Files.readString(issued.certificate()));
        server().writeFile("server.key", Files.readString(issued.key()));
        server().writeFile("ca.crt", AUTHORITY.caPem());
        server().writeFile("pg_hba.conf", """
                local all all md5
                hostssl all certified 127.0.0.1/32 trust clientcert=verify-ca
                hostssl all bound 127.0.0.1/32 scram-sha-256
                host all usher,limited 127.0.0.1/32 md5
                """);
        execute(
                shared(),
                "create user certified superuser",
                "create user limited password 'pw'",
                "set password_encryption = 'scram-sha-256'",
                "create user bound superuser password 'pw'",
                "alter system set ssl = on",
                "alter system set ssl_ca_file = 'ca.crt'",
                "alter system set fsync = off",
                "select pg_reload_conf()");
        Eventually.holds(
                "TLS is on",
                LIMIT,
                () -> problem(url(shared()) + "?sslmode=require").isEmpty());
    }

    @AfterAll
    static void stopServer() throws IOException {
        server().close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aPasswordFileWithAByteOrderMarkLogsInWithMd5(String encoding) throws IOException {
        var password = "\uFEFF" + TestPostgresql.PASSWORD + "\r\n";
        Files.writeString(folder.resolve("password"), password, Charset.forName(encoding));
        var text = """
                url: postgresql://usher@127.0.0.1:%d/%s?connect_timeout=50
                password: ${file:password}
                secret_key: %s
                """.formatted(shared().port(), shared().database(), "5e".repeat(32));

        var settings = ConfigReader.parseYaml("gateway.yaml", text, folder, _ -> null, StoreSettings.KEYS::read);

        try (var store = SqlStore.open(settings.value().databaseLocation(), Ticker.system())) {
            assertThat(store.availability().problem()).isEmpty();
        }
    }

    @Test
    void pgBouncerCarriesMigrationsChangesAndNotifications() throws Exception {
        var name = server().createDatabase().database();
        int port = server().startPgBouncer();
        var url = LOGIN + "127.0.0.1:" + port + "/" + name;
        var opening = CompletableFuture.supplyAsync(() -> open(url));
        try (var one = open(url);
                var other = get(opening)) {
            Eventually.holds("both have connected", LIMIT, () -> isUp(one) && isUp(other));
            var notified = new AtomicLong();
            other.addChangeListener((_, now) -> notified.set(now.directors()));
            for (int i = 1; i <= 60; i++) {
                write(one, "d" + i);
                assertThat(get(other.read(ReadTransaction::directors))).hasSize(i);
            }
            Eventually.holds("the other is notified", LIMIT, () -> notified.get() == 60);
        }
        var database = new PostgresqlDatabase(location(url), new StoreIdentityCheck(0));
        for (var use : SqlDatabase.ConnectionUse.values()) {
            var pooled = new ReconnectingDatabaseConnection(database, use, Ticker.system());
            assertThat(pooled.<String>transaction(PostgresqlConnectionIT::settings))
                    .isEqualTo("serializable 10s 8s 12s");
            pooled.disconnect();
        }
        try (var otherClient = TestPostgresql.connect(port, name)) {
            for (int i = 0; i < 20; i++) {
                assertThat(settings(otherClient)).isEqualTo("read committed 0 0 0");
            }
        }
    }

    private static String settings(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("""
                        select concat_ws(' ', current_setting('transaction_isolation'),
                          current_setting('statement_timeout'), current_setting('lock_timeout'),
                          current_setting('idle_in_transaction_session_timeout'))""")) {
            row.next();
            return row.getString(1);
        }
    }

    @Test
    void aReadOnlyDatabaseIsAnOutageInWhichStoresOpenAndRead() throws Exception {
        var database = server().createDatabase();
        var url = url(database) + "?sslmode=disable";
        assertThat(problem(url)).isEmpty();
        execute(database, readOnly(database, true));
        try (var store = open(url)) {
            assertThat(get(store.read(ReadTransaction::directors))).isEmpty();
            assertThatThrownBy(() -> write(store, "a"))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("read-only");
            get(store.writeInternalState(_ -> "nothing is written"));
            execute(database, "begin read write; update counter set value = 7 where kind = 'tokens'; commit");
            Eventually.holds(
                    "a revocation is seen", LIMIT, () -> store.changeCounters().tokens() == 7);
            assertThat(isUp(store)).isFalse();

            execute(shared(), readOnly(database, false));
            Eventually.holds("a change succeeds", LIMIT, () -> catchThrowable(() -> write(store, "a")) == null);
            assertThat(isUp(store)).isTrue();
        }
    }

    @Test
    @Tag("soak")
    void readersAndWritersMoveToTheServerThatTakesWrites() throws Exception {
        try (var first = TestPostgresql.start();
                var second = TestPostgresql.start()) {
            var old = first.createDatabase();
            var next = second.createDatabase();
            try (var store =
                    open(LOGIN + "127.0.0.1:" + old.port() + ",127.0.0.1:" + next.port() + "/" + old.database())) {
                second.restore(next, first.backup(old));
                for (int i = 0; i < 5; i++) {
                    get(store.read(ReadTransaction::directors));
                }
                execute(old, readOnly(old, true));
                Eventually.holds("a change succeeds", LIMIT, () -> catchThrowable(() -> write(store, "a")) == null);

                assertThat(get(store.read(ReadTransaction::directors))).hasSize(1);
                execute(next, "update counter set value = 7 where kind = 'tokens'");
                Eventually.holds(
                        "the poll has moved",
                        LIMIT,
                        () -> store.changeCounters().tokens() == 7);
                assertThat(store.restoredEpochMillis()).isNull();
            }
            first.kill();
            first.writeFile("standby.signal", "");
            first.startServer();
            execute(next, readOnly(next, true));
            assertThat(problem(url(old))).contains("standby");
            try (var store =
                    open(LOGIN + "127.0.0.1:" + old.port() + ",127.0.0.1:" + next.port() + "/" + old.database())) {
                assertThat(store.changeCounters().tokens()).isEqualTo(7);
            }
        }
    }

    private static String readOnly(DatabaseLocation.Postgresql database, boolean on) {
        return "alter database " + database.database() + " set default_transaction_read_only = " + on;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://bound:pw@127.0.0.1:FREE,127.0.0.1:PORT/DB?target_session_attrs=read-write&connect_timeout=9",
                "postgres://bound:pw@localhost:PORT/DB?sslmode=require&channel_binding=require",
                "postgres://bound:pw@/DB?host=SOCKETS&port=PORT&sslmode=require",
                "jdbc:postgresql://localhost:PORT/DB?user=bound&password=pw&sslmode=verify-full&sslrootcert=ca.crt"
            })
    void connectsWith(String url) {
        assertThat(problem(url.replace("FREE", "" + new LocalPorts().findFree())
                        .replace("PORT", "" + shared().port())
                        .replace("DB", shared().database())
                        .replace("SOCKETS", server().socketFolder().toString())))
                .isEmpty();
    }

    @Test
    void aUnixSocketCarriesLargeValuesAndTimesOut() throws Exception {
        var location = location(
                LOGIN + ":" + shared().port() + "/" + shared().database() + "?host=" + server().socketFolder());
        try (var connection = new PostgresqlDatabase(location, new StoreIdentityCheck(0))
                        .connect(SqlDatabase.ConnectionUse.READING);
                var statement = connection.createStatement()) {
            var large = "x".repeat(1 << 20);
            try (var row = statement.executeQuery("select '" + large + "'")) {
                assertThat(row.next() && row.getString(1).equals(large)).isTrue();
            }
            connection.setNetworkTimeout(Runnable::run, 50);
            assertThatThrownBy(() -> statement.execute("select pg_sleep(60)"))
                    .hasCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void aServerThatCannotBeVerifiedIsRefused() {
        var url = url(shared());
        assertThat(problem(url + "?sslmode=verify-full&sslrootcert=ca.crt")).contains("could not be verified");
        assertThat(problem(url + "?sslrootcert=system")).contains("unknown authority", "sslrootcert");
        assertThat(problem(url + "?sslmode=verify-ca")).contains("sslrootcert", "root.crt");
        assertThat(problem(url + "?sslmode=require&channel_binding=require")).containsIgnoringCase("channel binding");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&sslmode=disable", "&sslmode=allow", "&sslmode=prefer", "&sslmode=require"})
    void aNamedAuthorityIsCheckedInEveryModeBeforeTheLogin(String mode) throws IOException {
        Files.writeString(folder.resolve("other.crt"), new TestCertificates().caPem());
        var url = url(shared());

        assertThat(problem(url.replace(TestPostgresql.PASSWORD, "wrong") + "?sslrootcert=other.crt" + mode))
                .contains("unknown authority", "sslrootcert");
        assertThat(problem(url + "?sslrootcert=ca.crt" + mode)).isEmpty();
    }

    @Test
    @Tag("soak")
    void theStatusNamesTheEditForAServerWithoutTls() throws Exception {
        try (var plain = TestPostgresql.start();
                var store = open(url(plain.createDatabase()) + "?sslmode=verify-full")) {
            assertThat(new StoreCopyCache(store, Ticker.system()).storeStatus().tlsProblem())
                    .contains("offers no TLS", "sslmode=disable")
                    .doesNotContain("127.0.0.1");
        }
    }

    @Test
    void aTakeoverFailsAtAServerThatCannotBeVerifiedButNotInAnOutage() {
        var away = "127.0.0.1:" + new LocalPorts().findFree();
        var both = LOGIN + away + ",127.0.0.1:" + shared().port() + "/" + shared().database();

        for (var url : List.of(
                url(shared()) + "?sslmode=verify-full",
                url(shared()) + "?sslmode=verify-full&sslrootcert=ca.crt",
                url(shared()) + "?sslmode=require&sslrootcert=absent.crt",
                both + "?sslmode=verify-full")) {
            assertThatThrownBy(() ->
                            SqlStore.open(location(url), 0, 1, Ticker.system()).close())
                    .as(url)
                    .hasMessageContaining("(expected: ");
        }
        try (var store = SqlStore.open(location(LOGIN + away + "/usher"), 0, 1, Ticker.system())) {
            assertThat(store.availability().reachable()).isFalse();
        }
    }

    /// Needs new processes, as the system's authorities and the home folder are those of a whole process.
    @ParameterizedTest
    @Tag("soak")
    @ValueSource(strings = {"javax.net.ssl.trustStore=%s/trust.jks", "user.home=%s", "SSL_CERT_FILE"})
    void withoutSslrootcertTheSystemOrTheHomeFolderHasTheAuthority(String property, @TempDir Path home)
            throws Exception {
        Files.writeString(Files.createDirectory(home.resolve(".postgresql")).resolve("root.crt"), AUTHORITY.caPem());
        var trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", AUTHORITY.certificate());
        try (var out = Files.newOutputStream(home.resolve("trust.jks"))) {
            trusted.store(out, new char[0]);
        }
        var log = home.resolve("log");
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-D" + property.formatted(home),
                        "-cp",
                        System.getProperty("java.class.path"),
                        VerifyingProcess.class.getName(),
                        "" + shared().port(),
                        shared().database())
                .redirectError(log.toFile());
        if (property.equals("SSL_CERT_FILE")) {
            builder.environment().put(property, home + "/.postgresql/root.crt");
        }
        var process = builder.start();

        assertThat(process.waitFor(LIMIT)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    }

    static final class VerifyingProcess {
        private VerifyingProcess() {}

        public static void main(String[] arguments) throws SQLException {
            var location = new DatabaseLocation.Postgresql(
                    "localhost",
                    Integer.parseInt(arguments[0]),
                    arguments[1],
                    "usher",
                    new SecretText(TestPostgresql.PASSWORD),
                    Map.of("sslmode", "verify-full", "connectTimeout", "50"));
            new PostgresqlDatabase(location, new StoreIdentityCheck(0))
                    .connect(SqlDatabase.ConnectionUse.READING)
                    .close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void clientKeysWorkInEveryFormWithTheModeOfASecret(String algorithm) throws Exception {
        var issued = AUTHORITY.issue(folder, algorithm, algorithm, TestCertificates.NOT_AFTER, "certified");
        var older = folder.resolve("older.key");
        assertThat(new ProcessBuilder(
                                "openssl",
                                "pkey",
                                "-traditional",
                                "-in",
                                issued.key().toString(),
                                "-out",
                                older.toString())
                        .start()
                        .waitFor())
                .isZero();
        assertThat(older).content().contains("BEGIN " + algorithm + " PRIVATE KEY");
        var der = Files.write(
                folder.resolve("key.pk8"),
                Pem.privateKey(Files.readString(issued.key())).getEncoded());
        var url = "postgres://certified@localhost:" + shared().port() + "/" + shared().database()
                + "?sslmode=require&sslcert=" + issued.certificate() + "&sslkey=";

        for (var key : List.of(issued.key(), older, der)) {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
            assertThat(problem(url + key)).isEmpty();
        }
        assertThat(problem(url + "absent.key")).contains("sslkey: " + folder.resolve("absent.key"));
        assertThat(problem(url + "ca.crt")).contains("sslkey: ", "no key in it");
    }

    @ParameterizedTest
    @Tag("soak")
    @ValueSource(strings = {"public", "own"})
    void missingRightsAreNamedWithTheGrantThatMendsThem(String schema) throws Exception {
        var database = server().createDatabase();
        execute(database, "create schema own", "revoke create on schema public from public");
        var url = limitedUrl(database) + (schema.equals("own") ? "&currentSchema=own" : "");
        var grant = "GRANT USAGE, CREATE ON SCHEMA " + schema + " TO limited";

        assertThat(problem(url)).contains(grant);
        execute(database, grant);
        assertThat(problem(url)).isEmpty();
    }

    @Test
    void tablesOfAnotherUserOrProgramAreNamed() throws Exception {
        var grant = "GRANT ALL ON ALL TABLES IN SCHEMA public TO limited";
        assertThat(problem(limitedUrl(shared()))).contains(grant);
        execute(shared(), grant, "create schema used", "create table used.other (id int)");

        assertThat(problem(limitedUrl(shared()))).isEmpty();
        assertThat(problem(url(shared()) + "?currentSchema=used"))
                .contains("another program", "currentSchema")
                .doesNotContain("baseline");
    }

    private static String limitedUrl(DatabaseLocation.Postgresql database) {
        return "postgres://limited:pw@127.0.0.1:" + database.port() + "/" + database.database() + "?sslmode=disable";
    }

    private static boolean isUp(Store store) {
        return new StoreCopyCache(store, Ticker.system()).storeStatus().reachable();
    }

    private static void write(Store store, String name) {
        get(store.change(changes -> {
            changes.put(SampleRows.director(name));
            changes.logActivity(SampleRows.created(name));
            return 0;
        }));
    }

    private static void execute(DatabaseLocation.Postgresql database, String... texts) throws SQLException {
        try (var connection = TestPostgresql.connect(database.port(), database.database());
                var statement = connection.createStatement()) {
            for (var text : texts) {
                statement.execute(text);
            }
        }
    }

    private static String problem(String url) {
        try (var store = open(url)) {
            return store.availability().problem();
        }
    }

    private static Store open(String url) {
        return SqlStore.open(location(url), Ticker.system());
    }

    private static DatabaseLocation.Postgresql location(String url) {
        // A busy machine must not look like a server that does not answer.
        var patient =
                url.contains("connect_timeout") ? url : url + (url.contains("?") ? "&" : "?") + "connect_timeout=50";
        var text = "{url: '" + patient + "', secret_key: " + "5e".repeat(32) + "}";
        return (DatabaseLocation.Postgresql)
                ConfigReader.parseYaml("gateway.yaml", text, folder, _ -> null, StoreSettings.KEYS::read)
                        .value()
                        .databaseLocation();
    }

    private static TestPostgresql server() {
        return Objects.requireNonNull(server);
    }

    private static DatabaseLocation.Postgresql shared() {
        return Objects.requireNonNull(shared);
    }
}
