package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.secret;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.UnclearValueException;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Database location, encryption key, and maximum age of the store copy.
public record StoreSettings(
        DatabaseLocation databaseLocation, @Nullable SecretText secretKey, Duration copyValidFor) {

    /// How old the store copy may be by default for a gateway to start with it, which is long enough for an
    /// outage over night.
    static final Duration DEFAULT_COPY_VALID_FOR = Duration.ofDays(1);

    public StoreSettings(DatabaseLocation databaseLocation, @Nullable SecretText secretKey) {
        this(databaseLocation, secretKey, DEFAULT_COPY_VALID_FOR);
    }

    public sealed interface DatabaseLocation {

        /// A SQLite database file, which only one gateway uses.
        record Sqlite(Path file) implements DatabaseLocation {}

        /// One PostgreSQL server.
        ///
        /// @param host a name, an address, or the absolute path of the folder with a Unix socket
        record Server(String host, int port) {
            public boolean isUnixSocket() {
                return host.startsWith("/");
            }

            /// Whether a connection to the server stays on this machine.
            public boolean isLocal() {
                return isUnixSocket() || new HostAndPort(host, port).isLoopback();
            }
        }

        /// A PostgreSQL database, which several gateways may share.
        ///
        /// @param servers at least one server; the first identifies the store in a gateway's copy of it
        /// @param parameters the connection parameters by the JDBC driver's names, as in `sslmode`
        record Postgresql(
                List<Server> servers,
                String database,
                String user,
                @Nullable SecretText password,
                Map<String, String> parameters)
                implements DatabaseLocation {
            public Postgresql {
                servers = List.copyOf(servers);
                parameters = Map.copyOf(parameters);
            }

            public Postgresql(
                    String host,
                    int port,
                    String database,
                    String user,
                    @Nullable SecretText password,
                    Map<String, String> parameters) {
                this(List.of(new Server(host, port)), database, user, password, parameters);
            }

            public String host() {
                return servers.getFirst().host();
            }

            public int port() {
                return servers.getFirst().port();
            }

            /// Returns the `sslmode` of connections to `server`. A server on another machine is verified unless the
            /// URL says otherwise. With a named authority every mode becomes one that checks it, because
            /// the driver would go on without TLS after a failed check in a weaker mode.
            public String sslMode(Server server) {
                if (server.isUnixSocket()) {
                    return "disable";
                }
                var mode = parameters.getOrDefault("sslmode", server.isLocal() ? "prefer" : "verify-full");
                boolean namesAuthority =
                        !parameters.getOrDefault("sslrootcert", "").isEmpty();
                return namesAuthority && !mode.equals("verify-full") ? "verify-ca" : mode;
            }

            /// Returns a note for each check of a server that the URL's `sslmode` does not spell out. `psql` connects
            /// without these checks, so a URL that works there may have to be edited.
            public List<String> notesOnImpliedChecks() {
                return servers.stream()
                        .map(this::sslMode)
                        .distinct()
                        .filter(mode -> mode.startsWith("verify-") && !mode.equals(parameters.get("sslmode")))
                        .map(mode -> mode.equals("verify-full")
                                ? "store.url has no sslmode, which means verify-full off loopback: add"
                                        + " sslrootcert=FILE if a private CA has signed the database's certificate,"
                                        + " or sslmode=disable if the database has no TLS"
                                : "store.url has sslrootcert, so the database needs TLS with a certificate from that"
                                        + " CA, whatever sslmode says: remove sslrootcert if it has none")
                        .toList();
            }
        }
    }

    private static final String SQLITE_PREFIX = "sqlite:";
    private static final String DEFAULT_URL = SQLITE_PREFIX + "data/usher.db";
    private static final String URL_EXPECTED = "sqlite:path or postgresql://user@host:port/database";

    private static final Key<SecretText> URL = secret("url", ConfigSection::optionalTextWithSecrets)
            .defaultNote("`" + DEFAULT_URL + "`")
            .doc("The database. Write `sqlite:path` for one gateway, or"
                    + " `postgresql://user@host:port/database` for several, as PostgreSQL's own"
                    + " clients or JDBC take it, with parameters such as `sslmode`, whose default is `verify-full`"
                    + " off loopback.");
    private static final Key<SecretText> PASSWORD =
            secret("password").doc("The password for PostgreSQL, unless `url` contains it.");

    public static final Section<StoreSettings> KEYS = Section.of(
            StoreSettings.class,
            flat(
                    "databaseLocation",
                    Section.of(DatabaseLocation.class, URL, PASSWORD)
                            .builtBy(StoreSettings::readLocation)
                            .getter("url", _ -> null)
                            .getter("password", _ -> null)),
            secret("secret_key")
                    .check(StoreSettings::checkKey)
                    .defaultNote("required for PostgreSQL")
                    .doc("Encrypts private keys in the store: 32 random bytes as 64 hexadecimal digits or in base64,"
                            + " the same for all gateways of the store. Required for PostgreSQL; for SQLite a key is"
                            + " generated in a file beside the database."),
            duration("copy_valid_for", "0s", "365d")
                    .orElse(DEFAULT_COPY_VALID_FOR)
                    .doc("A gateway that starts while the store is away serves its own copy, in which tokens revoked"
                            + " since are still valid. An older copy than this is not used: its clusters answer 503"
                            + " until the store is back. 0s: the copy is never used."));

    private static @Nullable DatabaseLocation readLocation(Values values) {
        var url = values.has("url") ? values.find(URL) : new SecretText(DEFAULT_URL);
        var password = values.find(PASSWORD);
        var location = url == null ? null : parseLocation(values.source(), url.reveal(), password);
        if (location instanceof DatabaseLocation.Sqlite && password != null) {
            values.warning("password", "has no effect, as a SQLite file has no password");
        }
        if (location instanceof DatabaseLocation.Postgresql && !values.has("secret_key")) {
            values.mistake(
                    "secret_key", "missing (expected: " + StoreKeyFormat.EXPECTED + ", the same for all gateways)");
        }
        return location;
    }

    private static void checkKey(SecretText key, Values values) {
        try {
            StoreKeyFormat.parse(key.reveal());
        } catch (IllegalArgumentException problem) {
            values.mistake("secret_key", String.valueOf(problem.getMessage()));
        }
    }

    /// Resolves the path of a TLS file that the store's URL names. An unreadable file only gives a warning, as
    /// a gateway starts without its store, and each connection reads the file again.
    private static Path tlsFile(ConfigSection section, String text) {
        var file = section.resolvePath(text);
        if (!Files.isReadable(file)) {
            section.addWarning("url", "a file cannot be read (expected: readable sslrootcert, sslcert and sslkey)");
        }
        return file;
    }

    private static @Nullable DatabaseLocation parseLocation(
            ConfigSection section, String url, @Nullable SecretText password) {
        try {
            return url.toLowerCase(Locale.ROOT).startsWith(SQLITE_PREFIX)
                    ? parseSqlite(section, url.substring(SQLITE_PREFIX.length()).strip())
                    : PostgresqlUrl.parse(url, password, text -> tlsFile(section, text));
        } catch (PostgresqlUrl.RefusedPart refused) {
            section.addMistake("url", String.valueOf(refused.getMessage()));
            return null;
        } catch (UnclearValueException unclear) {
            section.addMistake("url", unclear.getMessage() + " (expected: " + URL_EXPECTED + ")");
            return null;
        } catch (IllegalArgumentException _) {
            section.addMistake("url", "(not shown) (expected: " + URL_EXPECTED + ")");
            return null;
        }
    }

    private static DatabaseLocation parseSqlite(ConfigSection section, String path) {
        if (path.matches("//[^/].*|/+(~|\\.\\.?)/.*")
                && !isPrepared(Path.of(path).normalize())) {
            throw new UnclearValueException("with these slashes after sqlite: the path can be relative or absolute");
        }
        if (path.matches("/*:memory:|file:.*|.*\\?.*")) {
            throw new UnclearValueException("SQLite's :memory:, file: and parameters are not supported");
        }
        return new DatabaseLocation.Sqlite(section.resolvePath(path));
    }

    /// Whether the file or its folder exists. The root folder always does, so it does not count.
    private static boolean isPrepared(Path file) {
        return Files.exists(file) || (file.getNameCount() > 1 && Files.isDirectory(file.resolveSibling("")));
    }
}
