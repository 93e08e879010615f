package dev.usher.gateway.app.cli.drain;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// How far a drain is at all gateways.
///
/// @param response the API's response to a drain, or to a request for the Director
public record DrainProgress(JsonObject response) {

    private static final String ADVICE = " may still have traffic in flight:"
            + " before stopping the Director, repeat this command at each with --context or --url.";

    /// Whether the Director is still draining or drained, with or without exchanges in flight.
    boolean isInForce() {
        var state = response.getString("state");
        return "draining".equals(state) || "drained".equals(state);
    }

    /// Whether the Director is drained, with nothing in flight at the gateways that report.
    public boolean isDrained() {
        return "drained".equals(response.getString("state")) && inFlight() == 0;
    }

    /// Returns the exchanges in flight at all gateways. The response has only this gateway's once the drain has ended.
    public int inFlight() {
        return response.getInteger("in_flight_total", response.getInteger("in_flight", 0));
    }

    /// Returns the names of the reporting gateways that meet `condition`, joined by commas. The text is empty
    /// if fewer than two gateways report.
    String gatewaysWhere(Predicate<JsonObject> condition) {
        var gateways = response.getJsonArray("gateways", new JsonArray());
        return gateways.size() < 2
                ? ""
                : gateways.stream()
                        .map(JsonObject.class::cast)
                        .filter(condition)
                        .map(gateway -> gateway.getString("name"))
                        .distinct()
                        .collect(Collectors.joining(", "));
    }

    public List<String> unreportedGateways() {
        return response.getJsonArray("unreported_gateways", new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }

    /// Whether all gateways that follow the drain have reported.
    public boolean coversAllGateways() {
        return unreportedGateways().isEmpty() && !isStoreUnavailable();
    }

    /// Returns a sentence that says which gateways have not reported on the drain, and why. It is empty if all
    /// have.
    public String caveat() {
        if (coversAllGateways()) {
            return "";
        }
        var names = String.join(", ", unreportedGateways());
        var reason = isStoreUnavailable()
                ? "the store does not answer, or takes no writes"
                : "starting, dead, or cut from the store";
        return "There is no report from " + (names.isEmpty() ? "other gateways" : names) + " (" + reason + ").";
    }

    /// Returns advice to repeat the drain at other gateways that may still have traffic in flight, including
    /// those that share no store. It is empty if all gateways of a shared store have reported.
    String advice() {
        if (coversAllGateways() && response.getBoolean("shared_store", false)) {
            return "";
        }
        var which = unreportedGateways().isEmpty() ? " Other gateways, if any," : " Such gateways";
        return (caveat() + which + ADVICE).strip();
    }

    public boolean isStoreUnavailable() {
        return response.getBoolean("store_unavailable", false);
    }
}
