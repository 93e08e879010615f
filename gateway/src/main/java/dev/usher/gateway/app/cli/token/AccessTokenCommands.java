package dev.usher.gateway.app.cli.token;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.ClusterCommand;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.app.cli.base.TypedAttributes;
import dev.usher.gateway.app.cli.printer.ResourceTable;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// The subcommands of `usher token` that call the management API.
public final class AccessTokenCommands {

    private AccessTokenCommands() {}

    /// Parses the option `--expires`.
    public static final class ValidityConverter implements ITypeConverter<Validity> {
        @Override
        public Validity convert(String value) {
            try {
                return Validity.parse(value);
            } catch (IllegalArgumentException problem) {
                throw new TypeConversionException(problem.getMessage());
            }
        }
    }

    /// A command that has a gateway create a token.
    public abstract static class TokenCreation extends ApiCommand {

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                converter = ValidityConverter.class,
                description = "How long a token is valid: 1_month, 3_months (default), 1_year or unlimited.")
        private Validity expires = Validity.THREE_MONTHS;

        @Option(
                names = "--listener",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "LISTENER",
                converter = NameConverter.class,
                description = "Valid at this listener; may be repeated. Default: all.")
        private List<String> listeners = new ArrayList<>();

        @Option(
                names = "--source",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "SOURCE",
                description = "Valid from this address, range or CIDR; may be repeated. Default: everywhere.")
        private List<String> sources = new ArrayList<>();

        @Option(
                names = "--attribute",
                paramLabel = "NAME=VALUE",
                description = "An attribute, such as tenant=acme; may be repeated.")
        private List<String> attributes = new ArrayList<>();

        @Option(
                names = "--tenant-from",
                paramLabel = "ATTRIBUTE",
                description = "The resource attribute that names the tenant, such as k8s.namespace.name.")
        private @Nullable String tenantFrom;

        @Option(
                names = "--tenants",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "TENANT",
                description = "The tenants that --tenant-from may name, such as 'shop,team-*'; may be repeated.")
        private List<String> tenants = new ArrayList<>();

        @Option(
                names = "--also-in",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "CLUSTER",
                converter = NameConverter.class,
                description = "A further stored cluster that accepts the token; may be repeated.")
        private List<String> alsoIn = new ArrayList<>();

        @Option(
                names = "--bytes-per-second",
                paramLabel = "SIZE",
                description = "A token's limit at each gateway, such as 10MiB. Default: unlimited.")
        private @Nullable String bytesPerSecond;

        public final JsonObject create(String cluster, String name) throws IOException {
            var token = apiClient().post("/clusters/" + cluster + "/tokens", body(name, Map.of()));
            AdminApiClient.requireText(token, "value");
            ChangeWarnings.lines(token).forEach(this::note);
            return token;
        }

        /// Returns the body of the API request that creates the token `name` with this command's
        /// options.
        ///
        /// @param ownAttributes attributes of this one token, which override those given by
        ///     `--attribute`
        public final JsonObject body(String name, Map<String, String> ownAttributes) {
            requireValue("--listener", listeners);
            requireValue("--source", sources);
            requireValue("--tenants", tenants);
            requireValue("--also-in", alsoIn);
            var body = new JsonObject()
                    .put("name", name)
                    .put("expires", expires.toString())
                    .put("listeners", new JsonArray(listeners))
                    .put("sources", new JsonArray(sources));
            var all = attributesOfFlags();
            all.putAll(ownAttributes);
            if (!all.isEmpty()) {
                body.put("attributes", all);
            }
            // A gateway of the previous release would refuse these keys even without values.
            if (tenantFrom != null || !tenants.isEmpty()) {
                body.put("tenant_from", tenantFrom).put("tenants", new JsonArray(tenants));
            }
            if (!alsoIn.isEmpty()) {
                body.put("also_in", new JsonArray(alsoIn));
            }
            return bytesPerSecond == null ? body : body.put("bytes_per_second", bytesPerSecond);
        }

        /// Reports wrong usage if `flag` was given but has no values. A list of nothing but commas, as
        /// from empty variables, must not make a token valid everywhere.
        private void requireValue(String flag, List<String> values) {
            if (values.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption(flag)) {
                throw wrongUsage(flag + ": , (expected: at least one value)");
            }
        }

        private Map<String, String> attributesOfFlags() {
            return TypedAttributes.ofFlags(attributes, this::wrongUsage);
        }
    }

    /// `usher token list CLUSTER`: prints the access tokens of a cluster, including revoked ones.
    @Command(
            name = "list",
            description = "Lists the access tokens of a cluster, the revoked ones too, without their values.")
    public static final class ListAll extends ClusterCommand {

        @Override
        public Integer call() throws IOException {
            return print(
                    apiClient().getList(path("tokens"), Integer.MAX_VALUE),
                    response -> ResourceTable.format(ResourceKind.TOKEN, AdminApiClient.items(response)));
        }
    }

    /// `usher token revoke CLUSTER ID`: revokes an access token and prints how many connections it closed.
    @Command(name = "revoke", description = "Revokes an access token and closes its connections.")
    public static final class Revoke extends ApiCommand {

        @Parameters(
                index = "0",
                paramLabel = "CLUSTER",
                converter = NameConverter.class,
                description = "The token's cluster.")
        private String cluster = "";

        @Parameters(
                index = "1",
                paramLabel = "ID",
                converter = NameConverter.class,
                description = "The token's id, as the list of tokens shows it.")
        private String id = "";

        @Override
        public Integer call() throws IOException {
            int code = print(
                    apiClient().delete("/clusters/" + cluster + "/tokens/" + id), response -> sentence(id, response));
            TokenPredecessors.noteValid(this, cluster, List.of(id));
            return code;
        }

        public static String sentence(String id, JsonObject response) {
            int closed = response.getInteger("connections_closed");
            var unreachable = response.getJsonArray("gateways_unreachable");
            return id + " is revoked: " + closed + (closed == 1 ? " connection" : " connections") + " closed.\n"
                    + (unreachable.isEmpty()
                            ? ""
                            : "Not confirmed by: " + ControlCharacterEscaper.escapeLine(TextTable.joined(unreachable))
                                    + ", which may accept the token until it reaches the store.\n");
        }
    }
}
