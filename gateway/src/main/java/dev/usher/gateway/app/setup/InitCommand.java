package dev.usher.gateway.app.setup;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.cli.base.JsonToYaml;
import dev.usher.gateway.app.command.PathCheck;
import dev.usher.gateway.control.authentication.Argon2;
import dev.usher.gateway.control.token.AccessTokenRules;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreKeyFormat;
import dev.usher.gateway.core.model.TokenValue;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `usher init`: writes the files of a gateway that is fit for production. It makes them in memory first, and reads
/// the configuration as a gateway would, so that a wrong flag leaves nothing behind.
@Command(
        name = "init",
        description = {
            "Writes a gateway for production into this folder: its file, a certificate and a token.",
            "Example: usher init --to host-1:4318,host-2:4318 --host telemetry.example.com --allow 10.0.0.0/8",
            "It overwrites nothing. Without --listen, HTTP and gRPC use port 8443, syslog 5514 (6514 with TLS),"
                    + " and flows 2055.",
            "Directors at OTLP's port 4318 get syslog as OTLP logs, and OTLP by gRPC at port 4317.",
            "Syslog and UDP get a spool. With --store, the admin address is :8480, with TLS."
        })
public final class InitCommand extends BaseCommand {
    static final String CONFIGURATION = "usher.yaml";
    static final String POOL = "pool.yaml";
    static final String TOKEN = "agents.token";
    static final String TOKEN_NAME = "agents";
    static final String PASSWORD = "admin.password";
    static final String METRICS_TOKEN = "metrics.token";

    private static final String STORE_URL = "store.url";
    private static final String STORE_KEY = "store.key";
    private static final int PASSWORD_BYTES = 18;

    @Mixin
    private InitFlags flags = new InitFlags();

    @Override
    public Integer call() throws GeneralSecurityException, IOException {
        var files = new NewFiles(flags.folder);
        InitSummary summary;
        try {
            flags.complete();
            summary = prepare(files);
        } catch (ConfigException problem) {
            throw wrongUsage(describe(problem.mistakes()));
        } catch (IllegalArgumentException problem) {
            throw wrongUsage(String.valueOf(problem.getMessage()));
        }
        files.write();
        summary.lines(files.names(), context().environment()).forEach(out()::println);
        summary.notes().forEach(note -> err().println("note: " + note));
        return 0;
    }

    /// Adds all files to `files`, and returns what the operator is told about them.
    private InitSummary prepare(NewFiles files) throws GeneralSecurityException, IOException {
        var now = Instant.ofEpochMilli(context().ticker().epochMillis());
        var token = flags.usesToken() ? TokenValue.generate(context().random()) : null;
        var tokenEntry = token == null ? null : entryOf(token, now);
        var storeUrl = flags.store == null ? null : resolveReferences(flags.store);
        var storeKey = HexFormat.of().formatHex(randomBytes(StoreKeyFormat.BYTES));
        var password = Base64.getUrlEncoder().encodeToString(randomBytes(PASSWORD_BYTES));
        var configuration = check(tokenEntry, storeUrl, storeKey);
        var documents = new InitDocuments(
                flags,
                certificateFiles(InitCertificate.CERTIFICATE, InitCertificate.KEY),
                tokenEntry,
                storeUrl == null ? null : storeSection("file"),
                storeUrl == null
                        ? null
                        : Argon2.hash(password, context().random()).reveal(),
                METRICS_TOKEN);
        // A header for the Directors may hold a secret.
        boolean poolIsSecret = flags.gateway.pool.setsHeaders();
        files.add(CONFIGURATION, documents.gatewayFile(), storeUrl == null && poolIsSecret);
        var certificate = flags.needsNewCertificate()
                ? InitCertificate.generate(flags, configuration, now, files)
                : flags.hasOwnCertificate() ? InitCertificate.checkOwn(flags, configuration, now) : null;
        if (token != null) {
            // The file has no line break, because some Agents copy it into a header as it is.
            files.add(TOKEN, token.reveal(), true);
        }
        if (storeUrl != null) {
            files.add(POOL, documents.poolFile(), poolIsSecret);
            files.add(STORE_URL, storeUrl + "\n", true);
            files.add(STORE_KEY, storeKey + "\n", true);
            files.add(METRICS_TOKEN, HexFormat.of().formatHex(randomBytes(PASSWORD_BYTES)) + "\n", true);
            files.add(PASSWORD, password + "\n", true);
        }
        return new InitSummary(flags, configuration, certificate);
    }

    /// Parses a draft of the configuration before its files exist, and returns it. Throws if the draft has a
    /// mistake or a warning.
    private GatewayConfiguration check(@Nullable JsonObject tokenEntry, @Nullable String storeUrl, String storeKey) {
        // The reader only checks that files are readable, so a file of Java stands in for new ones.
        var readable = flags.pathInFile(Path.of(System.getProperty("java.home"), "release"));
        var draft = new InitDocuments(
                flags,
                certificateFiles(readable, readable),
                tokenEntry,
                storeUrl == null ? null : storeSection("env"),
                null,
                readable);
        var environment = new HashMap<>(context().environment());
        environment.put(STORE_URL, Objects.requireNonNullElse(storeUrl, ""));
        environment.put(STORE_KEY, storeKey);
        var loaded = GatewayConfiguration.parse(
                CONFIGURATION, draft.gatewayFileWithPool(), flags.folder.toAbsolutePath(), environment::get);
        if (!loaded.warnings().isEmpty()) {
            throw new IllegalArgumentException(describe(loaded.warnings()));
        }
        var problems = PathCheck.problems(loaded.value());
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        if (flags.gateway.clientAuthority != null) {
            InitCertificate.read("--tls-client-ca", flags.gateway.clientAuthority);
        }
        return loaded.value();
    }

    /// Returns one message with the `mistakes`, which names the flags in place of the keys, also for the
    /// listeners that only this command adds.
    private String describe(List<ConfigMistake> mistakes) {
        return GatewayFlags.describe(mistakes)
                .replaceAll(
                        "listeners\\[[12]]\\.(address|target)", flags.syslogAddress == null ? "--listen" : "--syslog");
    }

    /// Returns an object with `cert_file` and `key_file`: the operator's own files if flags name them, and
    /// otherwise `certificate` and `key`.
    private JsonObject certificateFiles(String certificate, String key) {
        return flags.hasOwnCertificate()
                ? flags.gateway.certificateFiles(flags::pathInFile)
                : JsonObject.of("cert_file", certificate, "key_file", key);
    }

    /// Returns the configuration's section `store`, whose URL and secret key are references. The URL may hold a
    /// password, so it has a file of its own, like the key.
    ///
    /// @param source the kind of the references: `file` or `env`
    private static JsonObject storeSection(String source) {
        return JsonObject.of(
                "url", "${" + source + ":" + STORE_URL + "}", "secret_key", "${" + source + ":" + STORE_KEY + "}");
    }

    private JsonObject entryOf(TokenValue token, Instant now) {
        var expiry = AccessTokenRules.expiry(now.truncatedTo(ChronoUnit.SECONDS).toEpochMilli(), flags.tokenValidity());
        var expires =
                expiry == null ? "unlimited" : Instant.ofEpochMilli(expiry).toString();
        return JsonObject.of("name", TOKEN_NAME, "digest", token.digest().toString(), "expires", expires);
    }

    /// Returns the store's URL with its `${env:...}` and `${file:...}` references replaced by their values, so
    /// that the other machines need no such variable or file.
    private String resolveReferences(String url) {
        if (TypedText.strip(url).isEmpty()) {
            throw new IllegalArgumentException("--store: empty (expected: postgresql://user@host:port/database)");
        }
        if (!url.matches("(?s).*\\$\\{(env|file):.*")) {
            return TypedText.strip(url);
        }
        var yaml = JsonToYaml.convert(JsonObject.of("--store", url));
        return ConfigReader.parseYaml("flags", yaml, Path.of(""), context().environment()::get, root -> {
                    var resolved = root.optionalTextWithSecrets("--store");
                    root.rejectUnknownKeys();
                    return resolved == null ? "" : resolved.reveal();
                })
                .value();
    }

    private byte[] randomBytes(int count) {
        var bytes = new byte[count];
        context().random().nextBytes(bytes);
        return bytes;
    }
}
