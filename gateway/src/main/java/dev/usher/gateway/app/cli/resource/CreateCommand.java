package dev.usher.gateway.app.cli.resource;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.cli.base.OutputCommand;
import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.app.cli.base.TypedAttributes;
import dev.usher.gateway.app.cli.token.AccessTokenCommands;
import dev.usher.gateway.control.cluster.rules.NewNameRule;
import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.membership.protocol.DirectorQuorum;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher create director|cluster|pool|device|token NAME`. Standard output has only what a script needs next.
@Command(
        name = "create",
        description = "Creates a Director, cluster, pool, Device or access token.",
        synopsisSubcommandLabel = "KIND",
        subcommands = {
            CreateCommand.NewDirector.class,
            CreateCommand.NewCluster.class,
            CreateCommand.NewPool.class,
            CreateCommand.NewDevice.class,
            CreateCommand.NewToken.class
        })
public final class CreateCommand extends BaseCommand.Group {

    private static final int PEM_BYTES_MAX = 1 << 20;

    /// Returns the shell commands that set up the machine of a new Director. If the gateway gave none, it
    /// prints the reason and the enrolment key as notes, and returns an empty text.
    public static String setupCommands(OutputCommand command, JsonObject director) {
        var setup = director.getJsonObject("setup", JsonObject.of());
        if (setup.getValue("commands") instanceof String commands) {
            command.note(
                    "Run these commands on the machine of " + director.getString("name") + "; their key works once.");
            return commands.stripTrailing() + "\n";
        }
        command.note(setupProblem(director));
        command.note("Its enrolment key, shown this once: " + director.getString("enrolment_key"));
        return "";
    }

    /// Returns the shell commands that set up the machine of a new Director, for piping into `sh`. If the
    /// gateway gave none, it returns a script that prints the reason and fails.
    static String setupScript(OutputCommand command, JsonObject director) {
        var commands = setupCommands(command, director);
        return commands.isEmpty() ? failingCommands(director) : commands;
    }

    static String failingCommands(JsonObject director) {
        var reason = escapeLine(setupProblem(director)).replace("'", "'\\''");
        return "printf '%s\\n' 'No sidecar was started: " + reason + "' >&2; false\n";
    }

    private static String setupProblem(JsonObject director) {
        return Objects.toString(
                director.getJsonObject("setup", JsonObject.of()).getValue("problem"),
                "The gateway has no commands for its machine.");
    }

    abstract static class Creation extends ApiCommand {

        private String name = "";

        @Parameters(paramLabel = "NAME", description = "The name of the new object.")
        void setName(String typed) {
            name = TypedText.strip(typed);
            if (!NameSyntax.isValid(name)) {
                var expected =
                        this instanceof NewDevice ? NameSyntax.EXPECTED : NewNameRule.expected(name, spec.name());
                throw wrongUsage("NAME: " + name + " (expected: " + expected + ")");
            }
        }

        final JsonObject create(ResourceKind kind, JsonObject body) throws IOException {
            var created = apiClient().post("/" + kind.plural(), body.put("name", name));
            ResourceReader.requireName(kind, name, created);
            ChangeWarnings.lines(created).forEach(this::note);
            note(kind + " " + name + " created");
            return created;
        }
    }

    @Command(name = "director", description = "Creates a Director and prints the commands for its machine.")
    static final class NewDirector extends Creation {

        @Option(names = "--type", paramLabel = "MODE", description = "managed (default) or self_managed.")
        private String type = "managed";

        @Option(names = "--address", paramLabel = "HOST", description = "Where gateways and other Directors reach it.")
        private @Nullable String address;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description =
                        "The port at which other sidecars reach the Director's sidecar. Default: that of its cluster.")
        private @Nullable Integer port;

        @Option(
                names = "--service",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "NAME=PORT",
                description = "A data port, such as http=4318; may be repeated.")
        private Map<String, Integer> services = new LinkedHashMap<>();

        @Override
        public Integer call() throws IOException {
            var body = new JsonObject()
                    .put("type", type)
                    .put("address", address)
                    .put("port", port)
                    .put("services", services.isEmpty() ? null : services);
            return print(create(ResourceKind.DIRECTOR, body), director -> setupScript(this, director));
        }
    }

    /// The base of the commands that create a cluster or a pool, with the flags that all types of cluster have.
    abstract static class ClusterCreation extends Creation {
        @Option(
                names = "--allow",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "SOURCE",
                description = "Admits only this address, range or CIDR; may be repeated.")
        private List<String> sources = new ArrayList<>();

        @Option(names = "--require-tokens", description = "Admits only Agents with an access token.")
        private boolean tokensRequired;

        @Option(
                names = "--health-service",
                paramLabel = "SERVICE",
                description =
                        "The service whose health is checked. Default: http, if there is one. In a pool of HOST:PORT"
                                + " entries, this flag also names their service. Without it, that service is named as"
                                + " in the routes, or else \"default\".")
        private @Nullable String healthService;

        @Option(
                names = "--health-port",
                paramLabel = "PORT",
                description = "The port that is checked, without TLS. Default: that of the service.")
        private @Nullable Integer healthPort;

        @Option(
                names = "--health-check",
                paramLabel = "KIND",
                description = "http (default), tcp (default of a pool), grpc or none.")
        private @Nullable String healthCheck;

        @Option(
                names = "--health-path",
                paramLabel = "PATH",
                description = "The path of an http check. Default: /health.")
        private @Nullable String healthPath;

        final Integer createCluster(JsonObject body) throws IOException {
            var access = new JsonObject()
                    .put("restriction", JsonObject.of("enabled", !sources.isEmpty(), "sources", sources))
                    .put("tokens", JsonObject.of("enabled", tokensRequired));
            var health = JsonObject.of("service", healthService, "check", healthCheck, "path", healthPath);
            body.put("access", access).put("health", healthPort == null ? health : health.put("port", healthPort));
            var created = create(ResourceKind.CLUSTER, body);
            noteUnrouted(apiClient(), List.of(body.getString("name")));
            return print(created, _ -> "");
        }
    }

    @Command(name = "pool", description = "Creates a cluster of up to 64 Directors, without sidecars.")
    static final class NewPool extends ClusterCreation {
        @Option(
                names = "--directors",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "DIRECTOR",
                converter = PoolCommand.MemberConverter.class,
                description =
                        "1 to " + PoolKeys.SIZE_MAX + ", each HOST:PORT, a URL, or the name of a standalone Director.")
        private List<String> directors = new ArrayList<>();

        @Option(names = "--dns", paramLabel = "NAME", description = "Discovers the Directors by A and AAAA records.")
        private @Nullable String dns;

        @Option(names = "--srv", paramLabel = "NAME", description = "Discovers the Directors by SRV records.")
        private @Nullable String srv;

        @Option(
                names = "--service",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "NAME=PORT",
                description = "A data port of discovered Directors, such as http=4318; may be repeated.")
        private Map<String, Integer> services = new LinkedHashMap<>();

        @Option(
                names = "--srv-service",
                paramLabel = "SERVICE",
                description = "The name of the service that uses the port of the SRV records. Default: \"default\".")
        private @Nullable String srvService;

        @Override
        public Integer call() throws IOException {
            boolean discovers = dns != null || srv != null;
            if (discovers != directors.isEmpty()) {
                throw wrongUsage("--directors, --dns or --srv (expected: exactly one of them)");
            }
            if (!discovers && (!services.isEmpty() || srvService != null)) {
                throw wrongUsage("--service or --srv-service with --directors (expected: only with --dns or --srv)");
            }
            var body = JsonObject.of("type", "pool");
            return createCluster(
                    discovers
                            ? body.put(
                                    "discover",
                                    JsonObject.of("dns", dns, "srv", srv, "service", srvService, "services", services))
                            : body.put(
                                    "directors",
                                    directors.stream().map(PoolCommand::entry).toList()));
        }
    }

    @Command(
            name = "cluster",
            description =
                    "Creates a cluster of connected Directors. A managed cluster uses TLS unless you give --plaintext.")
    static final class NewCluster extends ClusterCreation {

        @Option(
                names = "--directors",
                required = true,
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "DIRECTOR",
                converter = PoolCommand.MemberConverter.class,
                description = "The Directors: " + DirectorQuorum.EXPECTED_SIZE + ".")
        private List<String> directors = new ArrayList<>();

        @Option(
                names = "--type",
                paramLabel = "MODE",
                description = "managed, self_managed or pool. Default: that of its Directors.")
        private @Nullable String type;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "The port at which the sidecars reach each other. Default: 8081.")
        private @Nullable Integer port;

        @Option(
                names = "--tls-certificate",
                paramLabel = "FILE",
                description = "The certificate of a self-managed cluster, in PEM.")
        private @Nullable Path certificate;

        @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key of --tls-certificate.")
        private @Nullable Path key;

        @Option(names = "--tls-ca", paramLabel = "FILE", description = "The authority of --tls-certificate.")
        private @Nullable Path authority;

        @Option(names = "--plaintext", description = "Lets the sidecars talk to each other without TLS.")
        private boolean plaintext;

        @Override
        public Integer call() throws IOException {
            boolean files = certificate != null || key != null || authority != null;
            if (plaintext && files) {
                throw wrongUsage("--plaintext with a --tls flag (expected: only one of them)");
            }
            if (type == null && directors.stream().anyMatch(PoolCommand::isAddress)) {
                type = "pool";
            } else if (type == null && !directors.isEmpty()) {
                var director = apiClient().find("/directors/" + directors.getFirst());
                type = director == null ? "managed" : director.getString("type");
            }
            boolean managed = type != null && TypedText.keyword(type).equals("managed");
            var members = directors.stream().map(PoolCommand::entry);
            var tls = new JsonObject()
                    .put("enabled", files || (managed && !plaintext))
                    .put("certificate", read("--tls-certificate", certificate))
                    .put("private_key", read("--tls-key", key))
                    .put("ca", read("--tls-ca", authority));
            var body = new JsonObject()
                    .put("type", type)
                    .put("port", port)
                    .put("directors", members.toList())
                    .put("tls", tls)
                    .put("plaintext", plaintext ? "accepted" : null);
            return createCluster(body);
        }

        private @Nullable String read(String flag, @Nullable Path file) {
            if (file == null) {
                return null;
            }
            try (var in = Files.newInputStream(file)) {
                return ConfigReader.decode(new ByteArrayInputStream(in.readNBytes(PEM_BYTES_MAX)))
                        .readAllAsString()
                        .stripTrailing();
            } catch (IOException _) {
                throw wrongUsage(flag + ": " + file + " (expected: a readable PEM file)");
            }
        }
    }

    @Command(name = "device", description = "Creates a Device.")
    static final class NewDevice extends Creation {

        @Option(names = "--type", required = true, paramLabel = "TYPE", description = "Free text, such as firewall.")
        private String type = "";

        @Option(names = "--address", paramLabel = "IP", description = "The address that it sends from.")
        private @Nullable String address;

        @Option(names = "--cluster", paramLabel = "CLUSTER", description = "The cluster that it sends to.")
        private @Nullable String cluster;

        @Option(
                names = "--director",
                paramLabel = "DIRECTOR",
                description = "In place of --cluster: the standalone Director to which the Device sends directly."
                        + " This is only a record, as gateways route nothing to a standalone Director.")
        private @Nullable String director;

        @Option(
                names = "--attribute",
                paramLabel = "NAME=VALUE",
                description = "An attribute, such as tenant=net; may be repeated.")
        private List<String> attributes = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            var body = new JsonObject()
                    .put("type", type)
                    .put("address", address)
                    .put("cluster", cluster)
                    .put("director", director == null ? null : knownNames().director(TypedText.strip(director)));
            if (!attributes.isEmpty()) {
                body.put("attributes", TypedAttributes.ofFlags(attributes, this::wrongUsage));
            }
            return print(create(ResourceKind.DEVICE, body), _ -> "");
        }
    }

    @Command(name = "token", description = "Creates an access token and prints its value, once.")
    static final class NewToken extends AccessTokenCommands.TokenCreation {

        @Parameters(
                paramLabel = "NAME",
                converter = NameConverter.class,
                description = "The token's name, unique in its cluster.")
        private String name = "";

        @Option(
                names = "--cluster",
                required = true,
                paramLabel = "CLUSTER",
                converter = NameConverter.class,
                description = "The token's cluster.")
        private String cluster = "";

        @Option(
                names = "--digest",
                paramLabel = "DIGEST",
                description = "Imports the existing token that has this SHA-256.")
        private @Nullable String digest;

        @Override
        public Integer call() throws IOException {
            if (digest != null) {
                var imported = apiClient()
                        .post(
                                "/clusters/" + cluster + "/tokens",
                                body(name, Map.of()).put("digest", digest));
                ChangeWarnings.lines(imported).forEach(this::note);
                note("token " + name + " imported; expires: "
                        + Objects.toString(imported.getValue("expires_at"), "never"));
                return print(imported, _ -> "");
            }
            var token = create(cluster, name);
            note("token " + name + " created; expires: " + Objects.toString(token.getValue("expires_at"), "never")
                    + ". Its value is shown this once.");
            return print(token, _ -> escapeLine(token.getString("value")) + "\n");
        }
    }
}
