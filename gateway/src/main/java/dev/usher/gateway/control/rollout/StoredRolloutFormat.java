package dev.usher.gateway.control.rollout;

import dev.usher.gateway.control.rollout.plan.AutomaticUpdates;
import dev.usher.gateway.control.rollout.plan.ClusterUpdateRecord;
import dev.usher.gateway.control.rollout.plan.CoordinatorLease;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.rollout.plan.RolloutIntent;
import dev.usher.gateway.control.rollout.plan.RolloutRequest;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.control.rollout.plan.VersionChange;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How rollouts and the update state of clusters are written in the store, as JSON.
final class StoredRolloutFormat {
    private StoredRolloutFormat() {}

    /// Encodes a cluster's update state as JSON, without its rollout, which has a row of its own.
    static String encode(ClusterUpdateRecord state) {
        var automatic = state.automatic();
        var byGateway = new JsonObject();
        automatic.byGateway().forEach(each -> byGateway.put(each.gateway(), each.settings()));
        var lease = state.lease();
        return new JsonObject()
                .put("settings", automatic.settings())
                .put("version", automatic.version())
                .put("since", automatic.sinceMillis())
                .put("by_gateway", byGateway)
                .put("replaced", automatic.replaced())
                .put("reached", automatic.reached())
                .put("suspended_because", automatic.suspendedBecause())
                .put("queued", state.queued() == null ? null : requestJson(state.queued()))
                .put("holder", lease.holder())
                .put("epoch", lease.epoch())
                .put("term", lease.term())
                .put("expires", lease.expiresMillis())
                .put("reach", lease.reach())
                .encode();
    }

    static String encode(Rollout rollout) {
        var intent = rollout.intent();
        return requestJson(rollout.request())
                .put("number", rollout.number())
                .put("from", rollout.from())
                .put("started", rollout.startedMillis())
                .put("goal", intent.goal().name())
                .put("roll_back_from_step", intent.rollBackFromStep())
                .put("pause_reason", intent.pauseReason())
                .put(
                        "skipped",
                        intent.skipped().stream().map(DirectorName::value).toList())
                .put(
                        "steps",
                        rollout.steps().stream()
                                .map(StoredRolloutFormat::stepJson)
                                .toList())
                .put("reason", rollout.reason())
                .put("ended", rollout.endedMillis())
                .encode();
    }

    static ClusterUpdateRecord decodeState(String text, @Nullable Rollout rollout) {
        var json = new JsonObject(text);
        var byGateway = json.getJsonObject("by_gateway").stream()
                .map(entry -> new AutomaticUpdates.GatewaySettings(entry.getKey(), (String) entry.getValue()))
                .toList();
        var queued = json.getJsonObject("queued");
        return new ClusterUpdateRecord(
                new AutomaticUpdates(
                        json.getString("settings"),
                        json.getString("version"),
                        json.getLong("since"),
                        byGateway,
                        texts(json.getJsonArray("replaced")),
                        json.getBoolean("reached"),
                        json.getString("suspended_because")),
                queued == null ? null : request(queued),
                new CoordinatorLease(
                        json.getString("holder"),
                        json.getLong("epoch"),
                        json.getLong("term"),
                        json.getLong("expires"),
                        json.getInteger("reach")),
                rollout);
    }

    static Rollout decodeRollout(String text) {
        var json = new JsonObject(text);
        var intent = new RolloutIntent(
                RolloutIntent.Goal.valueOf(json.getString("goal")),
                json.getInteger("roll_back_from_step"),
                json.getString("pause_reason"),
                texts(json.getJsonArray("skipped")).stream()
                        .map(DirectorName::new)
                        .collect(Collectors.toSet()));
        var steps = json.getJsonArray("steps").stream()
                .map(step -> step((JsonObject) step))
                .toList();
        return new Rollout(
                json.getInteger("number"),
                request(json),
                json.getString("from"),
                json.getLong("started"),
                intent,
                steps,
                json.getString("reason"),
                json.getLong("ended"));
    }

    private static JsonObject requestJson(RolloutRequest request) {
        var options = request.options();
        return new JsonObject()
                .put("version", request.version())
                .put("user", request.user())
                .put("drain_timeout", options.drainTimeout().toMillis())
                .put("health_timeout", options.healthTimeout().toMillis())
                .put("soak", options.soak().toMillis())
                .put("canary", options.canary())
                .put("allow_version_skip", options.allowVersionSkip());
    }

    private static RolloutRequest request(JsonObject json) {
        var options = new RolloutOptions(
                Duration.ofMillis(json.getLong("drain_timeout")),
                Duration.ofMillis(json.getLong("health_timeout")),
                Duration.ofMillis(json.getLong("soak")),
                json.getInteger("canary"),
                json.getBoolean("allow_version_skip"));
        return new RolloutRequest(json.getString("version"), options, json.getString("user"));
    }

    private static JsonObject stepJson(RolloutStep step) {
        return new JsonObject()
                .put("number", step.number())
                .put("director", step.director().value())
                .put("from", step.change().from())
                .put("to", step.change().to())
                .put("rollback", step.change().rollback())
                .put("started", step.startedMillis())
                .put("state", step.state().name())
                .put("since", step.sinceMillis())
                .put("unconfirmed_gateways", step.unconfirmedGateways())
                .put("problem", step.problem())
                .put("output", step.output())
                .put(
                        "services",
                        step.checks().services().stream()
                                .map(ServiceName::value)
                                .toList())
                .put("without_traffic", step.checks().withoutTraffic());
    }

    private static RolloutStep step(JsonObject json) {
        var change = new VersionChange(
                new DirectorName(json.getString("director")),
                json.getString("from"),
                json.getString("to"),
                json.getBoolean("rollback"));
        var unconfirmed = json.getJsonArray("unconfirmed_gateways");
        // What releases up to 0.4.0 have stored lacks the keys of the checks; the step then requires no port.
        var services = texts(json.getJsonArray("services", JsonArray.of())).stream()
                .map(ServiceName::new)
                .toList();
        return new RolloutStep(
                json.getInteger("number"),
                change,
                json.getLong("started"),
                RolloutStep.State.valueOf(json.getString("state")),
                json.getLong("since"),
                unconfirmed == null ? null : texts(unconfirmed),
                json.getString("problem"),
                json.getString("output"),
                new RolloutStep.Checks(services, json.getBoolean("without_traffic", false)));
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String.class::cast).toList();
    }
}
