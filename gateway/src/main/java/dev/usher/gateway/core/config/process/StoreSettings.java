package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.secret;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Database location, encryption key, and maximum age of the store copy.
public record StoreSettings(
        DatabaseLocation databaseLocation, @Nullable SecretText secretKey, Duration copyValidFor) {

    /// Long enough for an outage over night.
    static final Duration DEFAULT_COPY_VALID_FOR = Duration.ofDays(1);

    public StoreSettings(DatabaseLocation databaseLocation, @Nullable SecretText secretKey) {
        this(databaseLocation, secretKey, DEFAULT_COPY_VALID_FOR);
    }

    public sealed interface DatabaseLocation {

        /// A file that one gateway uses.
        record Sqlite(Path file) implements DatabaseLocation {}

        /// A PostgreSQL server, which several gateways may share.
        ///
        /// @param parameters of the JDBC connection, as in `sslmode`
        record Postgresql(
                String host,
                int port,
                String database,
                String user,
                @Nullable SecretText password,
                Map<String, String> parameters)
                implements DatabaseLocation {
            public Postgresql {
                parameters = Map.copyOf(parameters);
            }
        }
    }

    private static final String SQLITE_PREFIX = "sqlite:";
    private static final String DEFAULT_URL = SQLITE_PREFIX + "data/usher.db";
    private static final String URL_EXPECTED = "sqlite:path or postgresql://user@host:port/database";
    private static final int DEFAULT_PORT = 5432;
    private static final int PORT_MAX = 65_535;
    private static final Set<String> ALLOWED_PARAMETERS =
            Set.of("sslmode", "sslrootcert", "sslcert", "sslkey", "currentSchema");
    private static final List<String> SSL_MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

    private static final Key<SecretText> URL = secret("url", ConfigSection::optionalTextWithSecrets)
            .defaultNote("`" + DEFAULT_URL + "`")
            .doc("The database. Write `sqlite:path` for one gateway, or"
                    + " `postgresql://user@host:port/database` for several, with the optional parameters"
                    + " `sslmode`, `sslrootcert`, `sslcert`, `sslkey` and `currentSchema`.");
    private static final Key<SecretText> PASSWORD = secret("password", ConfigSection::optionalPassword)
            .doc("The password for PostgreSQL, unless `url` contains it.");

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
            values.warning("password", "has no effect, as a SQLite file has none");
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

    private static @Nullable DatabaseLocation parseLocation(
            ConfigSection section, String url, @Nullable SecretText password) {
        try {
            return url.toLowerCase(Locale.ROOT).startsWith(SQLITE_PREFIX)
                    ? parseSqlite(section, url.substring(SQLITE_PREFIX.length()).strip())
                    : parsePostgresql(section, new URI(url), password);
        } catch (UnclearValueException unclear) {
            section.addMistake("url", unclear.getMessage() + " (expected: " + URL_EXPECTED + ")");
            return null;
        } catch (IllegalArgumentException | URISyntaxException _) {
            section.addMistake(
                    "url",
                    "(not shown) (expected: " + URL_EXPECTED + ", with at most "
                            + String.join(
                                    ", ", ALLOWED_PARAMETERS.stream().sorted().toList()) + " as parameters)");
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

    private static DatabaseLocation parsePostgresql(ConfigSection section, URI url, @Nullable SecretText password) {
        var scheme = url.getScheme();
        if (!("postgresql".equalsIgnoreCase(scheme) || "postgres".equalsIgnoreCase(scheme))
                || url.getHost() == null
                || url.getRawUserInfo() == null
                || url.getPath() == null
                || url.getPath().length() < 2) {
            throw new IllegalArgumentException("not a PostgreSQL URL");
        }
        var port = url.getPort() < 0 ? DEFAULT_PORT : url.getPort();
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("not a port");
        }
        var user = url.getRawUserInfo().split(":", 2);
        var host = url.getHost();
        return new DatabaseLocation.Postgresql(
                host.startsWith("[") ? host.substring(1, host.length() - 1) : TypedText.parseHost(host),
                port,
                url.getPath().substring(1),
                decode(user[0]),
                user.length < 2 || password != null ? password : new SecretText(decode(user[1])),
                parseParameters(section, url.getRawQuery()));
    }

    private static Map<String, String> parseParameters(ConfigSection section, @Nullable String query) {
        var parameters = new TreeMap<String, String>();
        if (query != null) {
            for (var pair : query.split("&", -1)) {
                var parts = pair.split("=", 2);
                if (parts.length < 2 || !ALLOWED_PARAMETERS.contains(parts[0])) {
                    throw new IllegalArgumentException("not an allowed parameter");
                }
                parameters.put(parts[0], parseParameter(section, parts[0], decode(parts[1])));
            }
        }
        return parameters;
    }

    private static String parseParameter(ConfigSection section, String name, String value) {
        if (!name.equals("sslmode")) {
            return name.startsWith("ssl") && value.startsWith("~")
                    ? section.resolvePath(value).toString()
                    : value;
        }
        var mode = TypedText.keyword(value).replace('_', '-');
        if (!SSL_MODES.contains(mode)) {
            throw new UnclearValueException("sslmode is none of " + String.join(", ", SSL_MODES));
        }
        return mode;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
