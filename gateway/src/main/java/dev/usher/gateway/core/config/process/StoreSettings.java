package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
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
///
/// @param secretKey encrypts private keys in the store; null for a key in a file beside a SQLite file
/// @param copyValidFor maximum age of the store copy with which a gateway starts while the store is
/// unavailable
public record StoreSettings(
        DatabaseLocation databaseLocation, @Nullable SecretText secretKey, Duration copyValidFor) {

    /// Long enough for an outage over night.
    static final Duration DEFAULT_COPY_VALID_FOR = Duration.ofDays(1);

    private static final Duration COPY_VALID_MAX = Duration.ofDays(365);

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

    public static StoreSettings read(ConfigSection section) {
        var url = section.hasValue("url") ? section.textWithSecrets("url").orNull() : new SecretText(DEFAULT_URL);
        var password = section.optionalPassword("password");
        var secretKey = readKey(section);
        var location = section.asRequired(url == null ? null : parseLocation(section, url.reveal(), password));
        var validLocation = location.orNull();
        if (validLocation instanceof DatabaseLocation.Sqlite && password != null) {
            section.addWarning("password", "has no effect, as a SQLite file has none");
        }
        if (validLocation instanceof DatabaseLocation.Postgresql && !section.hasValue("secret_key")) {
            section.addMistake(
                    "secret_key", "missing (expected: " + StoreKeyFormat.EXPECTED + ", the same for all gateways)");
        }
        var copyValidFor = section.duration("copy_valid_for", DEFAULT_COPY_VALID_FOR, Duration.ZERO, COPY_VALID_MAX);
        section.rejectUnknownKeys();
        return new StoreSettings(location.get(), secretKey, copyValidFor);
    }

    private static @Nullable SecretText readKey(ConfigSection section) {
        var key = section.optionalSecret("secret_key");
        if (key != null) {
            try {
                StoreKeyFormat.parse(key.reveal());
            } catch (IllegalArgumentException problem) {
                section.addMistake("secret_key", String.valueOf(problem.getMessage()));
            }
        }
        return key;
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
