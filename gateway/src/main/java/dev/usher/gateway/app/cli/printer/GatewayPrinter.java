package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.app.cli.api.GatewayReader;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and formats the gateways on the store and their listeners. A name may stand for several: gateways
/// usually have the same listeners.
public final class GatewayPrinter {
    private static final int CAUSES_IN_ROW_MAX = 3;

    private GatewayPrinter() {}

    public static List<String> notes(JsonObject page) {
        return Boolean.TRUE.equals(page.getValue("store_unavailable"))
                ? List.of("The store is unreachable: other gateways are not shown.")
                : List.of();
    }

    static JsonObject gatewayRow(JsonObject gateway) {
        return new JsonObject()
                .put("NAME", gateway.getValue("name"))
                .put("STATE", state(gateway))
                .put("VERSION", gateway.getValue("version"))
                .put("STARTED", gateway.getValue("started_at"))
                .put("LISTENERS", String.join(",", ResourceReader.names(GatewayReader.listeners(List.of(gateway)))))
                .put("REASON", reason(gateway));
    }

    /// Returns the text for a gateway's column `STATE`: the state of its verdict if it runs with a problem, and
    /// otherwise its own state. The API's `silent` is printed as `stale`, as in `usher status`, because only
    /// senders are called silent.
    private static String state(JsonObject gateway) {
        var state = badVerdict(gateway).orElse(gateway).getString("state");
        return state.equals("silent") ? "stale" : state;
    }

    private static Optional<JsonObject> badVerdict(JsonObject gateway) {
        return Optional.ofNullable(gateway.getJsonObject("verdict"))
                .filter(verdict -> gateway.getString("state").equals("running")
                        && !verdict.getString("severity").equals("ok"));
    }

    private static String reason(JsonObject gateway) {
        if (gateway.getString("state").equals("silent")) {
            return "Stopped, or cut off from the store.";
        }
        if (!gateway.containsKey("listeners")) {
            return "No report: the gateway is starting.";
        }
        var failed = gateway.getJsonArray("failed_checks");
        return failed.isEmpty()
                ? Stream.of(
                                badVerdict(gateway).map(verdict -> verdict.getString("text") + ".").stream(),
                                BacklogPrinter.problems(AdminApiClient.objects(gateway, "spools")),
                                Stream.ofNullable(gateway.getString("reload_problem"))
                                        .map(lines -> lines.replace("\n", ConfigurationLoadStatus.PROBLEM_SEPARATOR)))
                        .flatMap(Function.identity())
                        .collect(Collectors.joining(" "))
                : "Not ready: " + TextTable.joined(failed)
                        + (failed.contains("not_isolated")
                                ? ". It reaches no Director, but another gateway does."
                                : "");
    }

    static JsonObject listenerRow(JsonObject listener) {
        var refusals = listener.getJsonObject("refusals");
        var frequent = refusals.stream()
                .limit(CAUSES_IN_ROW_MAX)
                .map(cause -> cause.getValue() + " " + cause.getKey())
                .collect(Collectors.joining(", "));
        var expiry = AdminApiClient.objects(listener, "certificates").stream()
                .map(certificate -> certificate.getString("not_after"))
                .min(Comparator.naturalOrder());
        var ledger = Objects.requireNonNullElse(listener.getJsonObject("ledger"), new JsonObject());
        boolean stale = listener.getString("gateway_state").equals("silent");
        return new JsonObject()
                .put("NAME", listener.getValue("name"))
                .put("GATEWAY", listener.getValue("gateway") + (stale ? " (stale)" : ""))
                .put("PROTOCOL", listener.getValue("protocol"))
                .put("ADDRESS", listener.getValue("address"))
                .put("ROUTES", listener.getValue("route_count"))
                .put("TLS EXPIRES", expiry.orElse(null))
                .put("CONNECTIONS", listener.getValue("connections"))
                .put("REQUESTS", listener.getValue("requests"))
                .put("MESSAGES", listener.getValue("messages"))
                .put("CONFIRMED", ledger.getValue("confirmed"))
                .put("UNCONFIRMED", ledger.getValue("waiting"))
                .put("SPOOLED", ledger.getValue("spooled"))
                .put("LOST", ledger.isEmpty() ? null : BacklogPrinter.surelyLost(ledger))
                .put("POSSIBLY LOST", ledger.getValue("possibly_lost"))
                .put("REFUSALS", frequent + (refusals.size() > CAUSES_IN_ROW_MAX ? ", ..." : ""));
    }

    /// Returns a text with the ledger, spools, copies, routes, certificates and refusals of each listener in
    /// `items`, which are gateways or listeners.
    public static String details(ResourceKind kind, List<JsonObject> items) {
        return (kind == ResourceKind.GATEWAY ? GatewayReader.listeners(items) : items)
                .stream().map(GatewayPrinter::details).collect(Collectors.joining());
    }

    private static String details(JsonObject listener) {
        var lines = new ArrayList<String>();
        lines.add("Listener %s of %s, on %s:"
                .formatted(listener.getValue("name"), listener.getValue("gateway"), listener.getValue("address")));
        if (listener.getValue("ledger") instanceof JsonObject ledger) {
            lines.add("  Ledger       " + BacklogPrinter.ledger(ledger));
        }
        AdminApiClient.objects(listener, "spools")
                .forEach(spool -> lines.add("  Spool        " + BacklogPrinter.spool(spool)));
        AdminApiClient.objects(listener, "copies")
                .forEach(copies -> lines.add("  Copies       " + BacklogPrinter.copies(copies)));
        for (var route : AdminApiClient.objects(listener, "routes")) {
            var match = route.getJsonArray("match");
            lines.add("  Route        %s -> %s%s%s%s"
                    .formatted(
                            match.isEmpty() ? "everything" : TextTable.joined(match),
                            target(route.getJsonObject("target")),
                            route.getValue("fallback") instanceof JsonObject fallback
                                    ? ", else " + target(fallback)
                                    : "",
                            route.getValue("copy_to") instanceof JsonObject copy ? "; copied to " + target(copy) : "",
                            route.getBoolean("token_waived") ? "; needs no token" : ""));
        }
        for (var certificate : AdminApiClient.objects(listener, "certificates")) {
            lines.add("  Certificate  %s (%s) %s %s"
                    .formatted(
                            certificate.getValue("file"),
                            TextTable.joined(certificate.getJsonArray("names")),
                            certificate.getBoolean("expired") ? "expired" : "expires",
                            certificate.getValue("not_after")));
        }
        listener.getJsonObject("refusals")
                .forEach(cause -> lines.add("  Refusals     " + cause.getValue() + " " + cause.getKey()));
        return lines.stream().map(ControlCharacterEscaper::escapeLine).collect(Collectors.joining("\n", "\n", "\n"));
    }

    private static String target(JsonObject target) {
        return target.getValue("cluster") + "/" + target.getValue("service")
                + (target.getBoolean("cluster_exists") ? "" : " (no such cluster)");
    }
}
