package dev.usher.gateway.app.cli.rollout;

import static dev.usher.gateway.app.client.AdminApiClient.items;
import static dev.usher.gateway.app.client.AdminApiClient.objects;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A cluster and its Directors as all gateways see them at one moment, and whether one of them may be taken out.
record ClusterReading(JsonObject cluster, List<JsonObject> directors) {

    private static final Set<String> ROLLOUT_UNFINISHED = Set.of("running", "waiting", "paused", "rolling_back");

    /// The states of a Director that often end within seconds.
    private static final Set<String> TRANSIENT = Set.of("slow", "unknown", "withdrawn");

    /// What one gateway process reports of one Director.
    record AtGateway(String director, JsonObject gateway, JsonObject figures) {
        String id() {
            return gateway.getString("id");
        }

        String gatewayName() {
            return gateway.getString("name");
        }

        String health() {
            return figures.getString("health");
        }

        boolean isEligible() {
            return gateway.getBoolean("applied") && figures.getBoolean("eligible");
        }

        boolean answers() {
            return health().equals("healthy") || health().equals("slow");
        }

        String describe() {
            return health() + " at gateway " + gatewayName() + ": " + figures.getString("reason");
        }
    }

    /// Reads the cluster `name` and its Directors for the first time. Throws if the cluster has no enabled
    /// Director.
    static ClusterReading first(AdminApiClient client, String name) throws IOException {
        var cluster = client.get("/clusters/" + name);
        var members = objects(cluster, "directors");
        if (members.stream().noneMatch(each -> each.getBoolean("enabled"))) {
            throw new IOException("enabled Directors of " + name + ": 0 (expected: at least 2)");
        }
        return new ClusterReading(cluster, items(client.get(directorsPath(name))));
    }

    static String directorsPath(String cluster) {
        return "/directors?limit=500&gateways=all&cluster=" + cluster;
    }

    String name() {
        return cluster.getString("name");
    }

    /// Returns the names of the cluster's Directors, in the order of the cluster's settings.
    List<String> names() {
        return objects(cluster, "directors").stream()
                .map(each -> each.getString("name"))
                .toList();
    }

    @Nullable
    JsonObject director(String name) {
        return directors.stream()
                .filter(each -> name.equals(each.getString("name")))
                .findFirst()
                .orElse(null);
    }

    JsonObject require(String name) throws IOException {
        var director = director(name);
        if (director == null) {
            throw new IOException("it has left " + name());
        }
        return director;
    }

    List<AtGateway> reports() {
        return directors.stream()
                .flatMap(director -> objects(director, "gateways").stream()
                        .filter(gateway -> gateway.getValue("director") != null)
                        .map(gateway ->
                                new AtGateway(director.getString("name"), gateway, gateway.getJsonObject("director"))))
                .toList();
    }

    /// Returns what each gateway reports about `director`. The report of the gateway that was asked comes
    /// first.
    List<AtGateway> reportsOf(String director) {
        return reports().stream().filter(each -> each.director.equals(director)).toList();
    }

    boolean hasHealthChecks() {
        return !"none".equals(cluster.getJsonObject("health").getString("check"));
    }

    /// Returns how many health checks a Director must pass after its update. It is one more than
    /// `healthy_after`, as a check that is under way has begun too early.
    int checksAwaited() {
        return cluster.getJsonObject("health").getInteger("healthy_after") + 1;
    }

    Duration timeOfChecksAwaited() {
        return DurationAndSizeFormat.parseDuration(
                        cluster.getJsonObject("health").getString("interval"))
                .multipliedBy(checksAwaited());
    }

    boolean isSettled() {
        return directors.stream()
                .noneMatch(each -> TRANSIENT.contains(each.getString("state")) || each.getBoolean("store_unavailable"));
    }

    /// Returns why the Director `target` must not be out of rotation now, or null if it may be.
    @Nullable
    String obstacleFor(String target) {
        var rollout = cluster.getString("cluster_update_status");
        if (ROLLOUT_UNFINISHED.contains(rollout)) {
            return "a rollout of " + name() + " is " + rollout + " (expected: none; see usher rollout status)";
        }
        for (var each : directors) {
            if (!target.equals(each.getString("name")) && isDrained(each)) {
                return each.getString("name") + " is drained (expected: no other drain in " + name() + ")";
            }
        }
        long enabled =
                directors.stream().filter(each -> each.getBoolean("enabled")).count();
        long required = Math.ceilDiv(enabled, 2);
        for (var own : reportsOf(target)) {
            long others = reports().stream()
                    .filter(each -> each.id().equals(own.id()) && !each.director.equals(target))
                    .filter(each -> each.answers() && each.figures.getBoolean("eligible"))
                    .count();
            if (own.answers() && others < required) {
                return (others == 0 ? "it is the last Director: " : "")
                        + "without it %d of %d Directors would serve at gateway %s (expected: at least %d%s)"
                                .formatted(
                                        others,
                                        enabled,
                                        own.gatewayName(),
                                        required,
                                        required == 1 ? "" : ", as half of them must serve");
            }
        }
        return null;
    }

    /// Whether the Director is draining or drained, or its sidecar reports a drain or an update. A drain at a
    /// gateway that shares no store with this one shows only in the sidecar's state.
    static boolean isDrained(JsonObject director) {
        return switch (director.getString("state")) {
            case "draining", "drained" -> true;
            case "withdrawn" ->
                director.getValue("sidecar") instanceof JsonObject sidecar
                        && Set.of("draining", "updating").contains(sidecar.getString("state"));
            default -> false;
        };
    }
}
