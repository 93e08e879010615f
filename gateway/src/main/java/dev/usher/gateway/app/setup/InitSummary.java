package dev.usher.gateway.app.setup;

import static dev.usher.gateway.app.cli.base.ShellQuoting.quote;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.control.authentication.FirstUserSetup;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.ListenerKind;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What `usher init` tells the operator: the files, the next commands, and when the token and the certificate
/// expire. The commands can be pasted into a shell in the working directory, and show no secret.
///
/// @param configuration the gateway's configuration with its pool, also if the pool belongs in the store
/// @param certificate the gateway's certificate; null if nothing uses TLS
record InitSummary(
        InitFlags flags,
        GatewayConfiguration configuration,
        @Nullable InitCertificate certificate) {

    List<String> lines(List<String> files, Map<String, String> environment) {
        var usher = program(environment);
        var lines = new ArrayList<String>();
        var place = flags.folder.toString().isEmpty() ? "" : " into " + flags.folder;
        lines.add("Wrote " + enumerate(files) + place + ".");
        lines.add("Start:  " + usher + " gateway " + file(InitCommand.CONFIGURATION));
        if (flags.store != null) {
            lines.addAll(storeCommands(usher));
        }
        var send = sendCommand();
        if (send != null) {
            lines.add("Send:   " + send);
        } else if (flags.usesToken()) {
            lines.add("Senders use https://" + senderAddress() + " with their protocol's usual path. They must trust "
                    + trustedFile() + ", and present the bearer token in " + file(InitCommand.TOKEN) + ".");
        }
        if (flags.store != null) {
            if (sharedDatabase() != null) {
                lines.add(
                        "Copy the folder to each gateway's machine, and start it there. The other commands run once.");
            }
            lines.add("The console is at " + adminUrl() + "/, for " + FirstUserSetup.EMAIL + " with the password in "
                    + InitCommand.PASSWORD + ".");
            lines.add("Prometheus scrapes port 9464, with the bearer token in " + InitCommand.METRICS_TOKEN + ".");
        }
        var sources = flags.gateway.pool.sources;
        lines.add(
                sources == null
                        ? "Senders may connect from every address, as --allow was not given."
                        : "Only " + enumerate(sources) + " may send.");
        if (flags.usesToken()) {
            lines.add("The token " + tokenExpiry() + ".");
        }
        if (certificate != null) {
            lines.add("The certificate expires on " + date(certificate.expiry()) + ".");
        }
        return lines;
    }

    /// Returns notes for the operator about the choices that `usher init` has made, and their unexpected
    /// effects.
    List<String> notes() {
        var gateway = flags.gateway;
        var notes = new ArrayList<>(gateway.notes());
        if (gateway.pool.grpcPort != null) {
            notes.add("OTLP by gRPC goes to port " + gateway.pool.grpcPort + " of the Directors");
        }
        boolean sendsHttp =
                gateway.protocol == ListenerKind.HTTP || gateway.directorProtocol == DirectorProtocol.OTLP_HTTP;
        if (sendsHttp && gateway.pool.hasPort(GatewayFlags.OTLP_GRPC_PORT)) {
            notes.add("port 4317 of a collector usually takes only gRPC, so OTLP by HTTP and syslog would fail;"
                    + " give the collectors' port 4318, and gRPC still goes to 4317");
        }
        if (gateway.mayBeSyslog() && gateway.directorProtocol == DirectorProtocol.OTLP_HTTP) {
            notes.add("Directors get the messages as OTLP logs");
        } else if (gateway.protocol == ListenerKind.SYSLOG) {
            notes.add("Directors get syslog by TCP; for OTLP logs, give --director-protocol otlp_http");
        }
        configuration.listeners().stream()
                .filter(listener -> listener.tls() == null)
                .forEach(listener -> notes.add("listener " + listener.name() + " at port "
                        + listener.address().port() + " is unencrypted"));
        if (!flags.listenerHasTls() && !gateway.isUdp()) {
            notes.add("for TLS from senders that use TCP, give --host");
        }
        if (gateway.clientAuthority != null) {
            notes.add(
                    "senders also need a client certificate, which the command above takes from client.crt and client.key");
        }
        var database = sharedDatabase();
        if (database != null) {
            notes.addAll(database.notesOnImpliedChecks());
            if (database.servers().stream()
                    .anyMatch(server ->
                            !server.isLocal() && !database.sslMode(server).startsWith("verify-"))) {
                notes.add("gateways do not verify the database's identity unless store.url has sslmode=verify-full");
            }
        }
        return notes;
    }

    private List<String> storeCommands(String usher) {
        var commands = new ArrayList<String>();
        commands.add("Log in: " + usher + " login " + quote(adminUrl()) + " --ca-file " + trustedFile() + " --email "
                + FirstUserSetup.EMAIL + " --password-stdin < " + file(InitCommand.PASSWORD));
        commands.add("Pool:   " + usher + " apply -f " + file(InitCommand.POOL)
                + (flags.gateway.pool.setsHeaders() ? " --read-secrets" : ""));
        if (flags.usesToken()) {
            commands.add("Token:  " + usher + " create token " + InitCommand.TOKEN_NAME + " --cluster " + PoolFlags.NAME
                    + " --expires " + flags.tokenValidity() + " --digest " + token().digest());
        }
        return commands;
    }

    /// Returns a shell command that tests the gateway with an empty OTLP request or one syslog message. Returns
    /// null if the listener takes neither, as with `--protocol tcp` or an `--ingest` without OTLP.
    private @Nullable String sendCommand() {
        var address = senderAddress();
        var logger = " --server " + quote(address.host()) + " --port " + address.port() + " hello";
        return switch (flags.gateway.protocol) {
            case HTTP, GRPC -> curl("https://" + address);
            case SYSLOG ->
                flags.listenerHasTls()
                        ? "echo '<13>hello' | openssl s_client -quiet -no_ign_eof -verify_return_error -CAfile "
                                + trustedFile() + clientCertificate("-") + " -connect " + quote(address.toString())
                        : "logger --tcp" + logger;
            case UDP -> "logger --udp" + logger;
            case TCP, FLOW -> null;
        };
    }

    private @Nullable String curl(String url) {
        var curl = "curl --cacert " + trustedFile() + clientCertificate("--") + " -H \"Authorization: Bearer $(cat "
                + file(InitCommand.TOKEN) + ")\"";
        if (flags.gateway.protocol == ListenerKind.HTTP && flags.gateway.paths.passes("otlp_http")) {
            return curl + " -H 'Content-Type: application/json' -d '{}' " + quote(url + "/v1/logs");
        }
        if (flags.gateway.paths.passes(GatewayFlags.OTLP_GRPC)) {
            // Five zero bytes are an empty gRPC message.
            return "head -c 5 /dev/zero | " + curl
                    + " -H 'Content-Type: application/grpc' -H 'TE: trailers' --data-binary @- -sS -D - -o /dev/null "
                    + quote(url + "/opentelemetry.proto.collector.logs.v1.LogsService/Export");
        }
        return null;
    }

    private String clientCertificate(String dashes) {
        return flags.gateway.clientAuthority == null
                ? ""
                : " " + dashes + "cert client.crt " + dashes + "key client.key";
    }

    private HostAndPort senderAddress() {
        return reached(configuration.listeners().getFirst().address());
    }

    private String adminUrl() {
        return "https://" + reached(configuration.admin().address());
    }

    /// Returns the address at which a client reaches a port that the gateway binds as `bound`, such as by the
    /// host name in the certificate.
    private HostAndPort reached(HostAndPort bound) {
        if (bound.isLoopback() && !flags.hasOwnCertificate()) {
            return bound;
        }
        if (certificate != null) {
            return new HostAndPort(certificate.host(), bound.port());
        }
        boolean everywhere = List.of("", "0.0.0.0", "::").contains(bound.host());
        var host = !flags.hosts.isEmpty() ? flags.hosts.getFirst() : everywhere ? "127.0.0.1" : bound.host();
        return new HostAndPort(host, bound.port());
    }

    private DatabaseLocation.@Nullable Postgresql sharedDatabase() {
        var store = configuration.store();
        return store != null && store.databaseLocation() instanceof DatabaseLocation.Postgresql shared ? shared : null;
    }

    private AccessTokenSettings token() {
        return configuration.clusters().getFirst().access().tokens().list().getFirst();
    }

    private String tokenExpiry() {
        if (flags.tokenValidity() == Validity.UNLIMITED) {
            return "never expires";
        }
        return "expires on " + date(Objects.requireNonNull(token().expires()))
                + (flags.store == null ? "" : ", if you create it today");
    }

    private String trustedFile() {
        return word(Objects.requireNonNull(certificate).trustedFile());
    }

    private String file(String name) {
        return word(flags.folder.resolve(name));
    }

    /// Returns `path` quoted as one word of a shell command, with `./` before a leading dash so that no program
    /// takes it for a flag.
    private static String word(Path path) {
        return quote(path.toString().startsWith("-") ? "./" + path : path.toString());
    }

    /// Returns the word that starts Usher in the printed commands: `usher`, or the launcher's path if a shell
    /// would not find this launcher by that name.
    private static String program(Map<String, String> environment) {
        var launcher = System.getProperty("usher.launcher");
        if (launcher == null) {
            return "usher";
        }
        for (var folder : environment.getOrDefault("PATH", "").split(":", -1)) {
            var found = Path.of(folder).resolve("usher");
            if (Files.isRegularFile(found) && Files.isExecutable(found)) {
                try {
                    return Files.isSameFile(found, Path.of(launcher)) ? "usher" : quote(launcher);
                } catch (IOException _) {
                    break;
                }
            }
        }
        return quote(launcher);
    }

    private static LocalDate date(Instant instant) {
        return LocalDate.ofInstant(instant, ZoneOffset.UTC);
    }

    private static String enumerate(List<String> words) {
        return words.size() == 1
                ? words.getFirst()
                : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
    }
}
