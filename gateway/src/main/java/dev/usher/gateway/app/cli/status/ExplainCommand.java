package dev.usher.gateway.app.cli.status;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.KnownNames;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.verdict.TrafficUnit;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher explain`: prints why an exchange was, is or would be served or refused, and by which Director.
@Command(
        name = "explain",
        description = {
            "Tells why a request or connection is served or refused, and by which Director.",
            "With --source, and without --live, --recent or --refused, it explains a hypothetical request. Otherwise it explains those that this gateway has seen lately."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  usher explain --source 10.1.2.3 --listener agents --token branch-office",
            "  usher explain 4bf92f3577b34da6a3ce929d0e0e4736",
            "  usher explain --refused --source 10.1.2.3"
        })
public final class ExplainCommand extends ApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "REQUEST_ID",
            description = "From the header X-Request-Id, or the access log.")
    private String requestId = "";

    @Option(names = "--live", description = "Shows the requests, streams, connections and UDP sessions in flight.")
    private boolean live;

    @Option(names = "--recent", description = "Shows what is in flight or has ended lately.")
    private boolean recent;

    @Option(names = "--refused", description = "Shows what the gateway or a Director has refused or cut lately.")
    private boolean refused;

    @Option(names = "--source", paramLabel = "IP", description = "The client's address.")
    private String source = "";

    @Option(
            names = "--listener",
            paramLabel = "NAME",
            description = "The listener; a hypothetical request needs it if there are several.")
    private String listener = "";

    @Option(names = "--token", paramLabel = "ID", description = "A token's id or name, never its value.")
    private String token = "";

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "The host of a hypothetical request, or its TLS server name.")
    private String host = "";

    @Option(
            names = "--method",
            paramLabel = "METHOD",
            description = "The method of a hypothetical request. Default: POST.")
    private String method = "";

    @Option(names = "--path", paramLabel = "PATH", description = "The path of a hypothetical request. Default: /.")
    private String path = "";

    @Option(
            names = {"-H", "--header"},
            paramLabel = "'NAME: VALUE'",
            description = "A header of a hypothetical request; may be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = "--trace-id",
            paramLabel = "ID",
            description = "Tells which Director gets this trace. Defaults: --source 127.0.0.1 --path /v1/traces.")
    private String traceId = "";

    @Option(
            names = "--resource",
            paramLabel = "NAME=VALUE",
            description = "Tells the tenant and the Director of the OTLP resource with this attribute; may be repeated."
                    + " Defaults: --source 127.0.0.1, and the first path of OTLP that has a route.")
    private List<String> resource = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "How many of the newest requests to show. Default: 5.")
    private int limit = 5;

    @Override
    public Integer call() throws IOException {
        if (Stream.of(live, recent, refused).filter(set -> set).count() > 1) {
            throw wrongUsage("--live, --recent and --refused (expected: only one of them)");
        }
        if (TokenValue.wellFormed(token)) {
            throw wrongUsage("--token: (not shown) (expected: the id or name of a token, never its value)");
        }
        var response = apiClient().get("/explain?" + query());
        if (AdminApiClient.items(response).isEmpty() && !(listener + token).isEmpty()) {
            correctFilters();
            response = apiClient().get("/explain?" + query());
        }
        var items = AdminApiClient.items(response);
        if (items.isEmpty()) {
            note("Gateway " + response.getString("gateway") + " has nothing that matches. It remembers only its own"
                    + " last exchanges (gateway.explain_history); the access log has the others.");
        }
        if (response.getValue("age_seconds") != null) {
            note("The store is unreachable: this gateway decides by its content of " + response.getValue("age_seconds")
                    + " s ago.");
        }
        print(response, _ -> items.stream().map(ExplainCommand::describe).collect(Collectors.joining("\n")));
        return items.isEmpty() && !requestId.isEmpty() ? 1 : 0;
    }

    /// Replaces the values of `--listener` and `--token` with the known names that they match, ignoring case,
    /// and throws if a name is unknown. The gateway itself just finds nothing for such a value. A token's id
    /// stays as it is, and so does a name that the API user may not look up.
    private void correctFilters() throws IOException {
        listener = KnownNames.correct(
                listener,
                typed -> KnownNames.among("--listener", typed, knownNames().of(ResourceKind.LISTENER)));
        if (!token.matches("[0-9a-f]{32}")) {
            token = KnownNames.correct(
                    token,
                    typed -> KnownNames.among("--token", typed, knownNames().of(ResourceKind.TOKEN)));
        }
    }

    private String query() {
        var values = new LinkedHashMap<String, String>();
        values.put("scope", live ? "live" : recent ? "recent" : refused ? "refused" : "");
        values.put("request_id", requestId);
        values.put("source", source.isEmpty() && !(traceId.isEmpty() && resource.isEmpty()) ? "127.0.0.1" : source);
        values.put("trace_id", traceId);
        values.put("resource", String.join("\n", resource));
        values.put("listener", listener);
        values.put("token", token);
        values.put("host", host);
        values.put("method", method);
        values.put("path", path);
        values.put("headers", String.join("\n", headers));
        values.put("limit", Integer.toString(limit));
        return values.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static String describe(JsonObject item) {
        var stages = TextTable.format(
                List.of("STAGE", "VERDICT", "WHY"),
                item.getJsonArray("stages"),
                stage -> Arrays.asList(stage.getValue("stage"), verdict(stage, "cause"), stage.getValue("detail")));
        var directors = item.getJsonArray("directors");
        var choice = TextTable.format(
                List.of("DIRECTOR", "VERDICT", "WEIGHT", "WHY"), directors, ExplainCommand::directorRow);
        return ControlCharacterEscaper.escapeLine(subject(item) + ": " + outcome(item)) + "\n\n" + stages.indent(2)
                + (directors.isEmpty() ? "" : "\n" + choice.indent(2));
    }

    private static List<@Nullable Object> directorRow(JsonObject director) {
        var until = director.getValue("until") == null ? "" : ", until " + director.getValue("until");
        return Arrays.asList(
                director.getValue("name"),
                verdict(director, "reason"),
                director.getValue("weight"),
                director.getValue("detail") + until);
    }

    private static String verdict(JsonObject row, String codeKey) {
        var code = row.getString(codeKey);
        return row.getString("verdict").replace('_', ' ') + (code == null ? "" : ": " + code);
    }

    private static String subject(JsonObject item) {
        var from = " from " + item.getString("source") + " at " + item.getString("listener");
        if (item.getString("kind").equals("hypothetical")) {
            return (item.getValue("path") == null ? "Traffic" : "A request for " + item.getString("path")) + from;
        }
        var what = item.getValue("method") == null
                ? item.getString("protocol")
                : item.getString("method") + " " + item.getString("path");
        var id = item.getValue("request_id") == null ? "" : " (" + item.getString("request_id") + ")";
        return item.getString("time") + " " + what + from + id;
    }

    private static String outcome(JsonObject item) {
        var kind = item.getString("kind");
        var status = item.getValue("status") == null ? "" : item.getValue("status") + " ";
        if (item.getValue("cause") != null) {
            return (kind.equals("hypothetical") ? "would be refused with " : "ended with ")
                    + status
                    + item.getString("cause");
        }
        if (item.getValue("lost_messages") instanceof Number lost && lost.longValue() > 0) {
            return (kind.equals("live") ? "is open, and " : "") + "may have lost "
                    + TrafficUnit.MESSAGES.of(lost.longValue()) + "; see usher get incidents";
        }
        var by = item.getValue("director") == null ? "" : " by " + item.getString("director");
        return switch (kind) {
            case "hypothetical" -> "would be served" + by;
            case "live" -> "is being served" + by;
            default -> (Boolean.FALSE.equals(item.getBoolean("accepted")) ? refusal(item) : "was served") + by;
        };
    }

    /// Words a request that was not accepted in full. With the status 200, some of it may have been.
    private static String refusal(JsonObject item) {
        boolean success = item.getValue("status") instanceof Number status && status.intValue() == 200;
        return success ? "was not served in full" : "was not accepted";
    }
}
