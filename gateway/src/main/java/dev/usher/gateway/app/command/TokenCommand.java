package dev.usher.gateway.app.command;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.cli.base.OutputCommand;
import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.app.cli.token.AccessTokenCommands;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.control.token.AccessTokenRules;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.Role;
import dev.usher.gateway.core.model.TokenValue;
import io.vertx.core.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// `usher token …`: creates, lists and revokes access tokens.
@Command(
        name = "token",
        description = {
            "Lists and revokes tokens, or generates an entry for the configuration file.",
            "To make a token of a stored cluster: usher create token NAME --cluster CLUSTER"
        },
        subcommands = {TokenCommand.Generate.class, AccessTokenCommands.ListAll.class, AccessTokenCommands.Revoke.class
        })
public final class TokenCommand extends BaseCommand.Group {

    /// Lists and parses the values of `--permission`. A role keeps its name in the printed entry.
    static final class PermissionWords implements ITypeConverter<String>, Iterable<String> {
        @Override
        public String convert(String typed) {
            return Role.withPermissionNames().stream()
                    .filter(TypedText.keyword(typed)::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(
                            () -> new TypeConversionException(typed + " (expected: " + String.join(", ", this) + ")"));
        }

        @Override
        public Iterator<String> iterator() {
            return Role.withPermissionNames().iterator();
        }
    }

    /// `usher token new`: generates a token offline, with its entry for the configuration file.
    @Command(
            name = "new",
            description =
                    "Generates an access or API token: prints its value, once, and its entry for the configuration file.")
    static final class Generate extends OutputCommand {
        private static final String ACCESS_ENTRY = """
                access.tokens.list of a cluster, for Agents:
                  - {name: %2$s, digest: "%3$s", expires: %4$s}

                For a script that calls the management API, add --api EMAIL.
                """;
        private static final String API_ENTRY = """
                admin:
                  api_tokens:
                    - {name: %2$s, digest: "%3$s", email: %5$s, permissions: %6$s}
                """;

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                converter = AccessTokenCommands.ValidityConverter.class,
                description = "How long the token is valid: 1_month, 3_months (default), 1_year or unlimited."
                        + " Not with --api, whose token never expires.")
        private Validity expires = Validity.THREE_MONTHS;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                converter = NameConverter.class,
                description = "Another way to give NAME.")
        private String nameByFlag = "";

        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                converter = NameConverter.class,
                description = "The token's name, unique in its cluster.")
        private String nameByPosition = "";

        @Option(
                names = "--api",
                paramLabel = "EMAIL",
                description =
                        "Makes it an API token, for scripts; the activity log shows this email address as its user.")
        private @Nullable String email;

        @Option(
                names = "--permission",
                preprocessor = TypedArguments.CommaList.class,
                split = ",",
                paramLabel = "PERMISSION",
                converter = PermissionWords.class,
                completionCandidates = PermissionWords.class,
                description =
                        "With --api, a role or a permission: ${COMPLETION-CANDIDATES}. Default: the permissions of the role viewer.")
        private List<String> permissions =
                Role.VIEWER.permissions().stream().map(Permission::name).toList();

        @Override
        public Integer call() {
            var name = name();
            var given = spec.commandLine().getParseResult();
            if (given.hasMatchedOption(email == null ? "--permission" : "--expires")) {
                throw wrongUsage(
                        email == null
                                ? "--permission: given (expected: only with --api)"
                                : "--expires: given (expected: not with --api, as API tokens do not expire)");
            }
            if (email != null) {
                expires = Validity.UNLIMITED;
            }
            var template = switch (format) {
                case TABLE -> """
                    value    %s
                    name     %s
                    digest   %s
                    expires  %s

                    The value is shown this once. It is valid as soon as the configuration file has its entry:

                    """ + (email == null ? ACCESS_ENTRY : API_ENTRY);
                case JSON -> """
                    {"value": "%s", "name": "%s", "digest": "%s", "expires": "%s"}
                    """;
                case YAML -> """
                    value: %s
                    name: %s
                    digest: "%s"
                    expires: %s
                    """;
            };
            var value = TokenValue.generate(context().random());
            var expiry = AccessTokenRules.expiry(context().ticker().epochMillis(), expires);
            var end = expiry == null ? expires : Instant.ofEpochMilli(expiry).truncatedTo(ChronoUnit.SECONDS);
            out().printf(template, value.reveal(), name, value.digest(), end, Json.encode(email), permissions);
            return 0;
        }

        private String name() {
            if (nameByFlag.isEmpty() == nameByPosition.isEmpty()) {
                throw wrongUsage(
                        nameByFlag.isEmpty()
                                ? "NAME: missing (expected: the token's name, as in usher token new agents)"
                                : "NAME: " + nameByPosition + " with --name (expected: only one of them)");
            }
            return nameByFlag.isEmpty() ? nameByPosition : nameByFlag;
        }
    }
}
