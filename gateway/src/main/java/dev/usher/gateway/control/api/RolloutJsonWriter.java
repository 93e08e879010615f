package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ClusterStatusJsonWriter.isoTime;

import dev.usher.gateway.control.rollout.RolloutView;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.TrafficLedger;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renders rollouts as JSON.
final class RolloutJsonWriter {
    private RolloutJsonWriter() {}

    /// The latest rollout, with what is known only of the present.
    static JsonObject status(RolloutView view) {
        var rollout = view.stored().state().rollout();
        var json = rollout == null
                ? new JsonObject()
                        .putNull("id")
                        .put("state", "idle")
                        .putNull("reason")
                        .put("steps", new JsonArray())
                : rollout(rollout, view.stored().ledgers());
        var scheduled = view.status().scheduledVersions();
        var directors = new JsonArray();
        for (var director : view.observed().directors()) {
            directors.add(new JsonObject()
                    .put("name", director.name().value())
                    .put("version", nullIfEmpty(director.version()))
                    .put("scheduled_version", scheduled.get(director.name())));
        }
        return json.put("cluster", view.cluster().value())
                .put("coordinator", view.coordinator())
                .put("next", next(view))
                .put("directors", directors);
    }

    private static @Nullable JsonObject next(RolloutView view) {
        var upcoming = view.upcoming();
        if (upcoming == null) {
            return null;
        }
        var state = view.stored().state();
        return new JsonObject()
                .put("version", upcoming.request().version())
                .put("reason", upcoming.reason())
                .put(
                        "starts_at",
                        upcoming.startsByItself() && state.active() == null ? isoTime(upcoming.dueMillis()) : null)
                .put("queued", state.queued() != null);
    }

    static JsonObject rollout(Rollout rollout, Map<Integer, TrafficLedger> ledgers) {
        var steps = new JsonArray();
        rollout.steps()
                .forEach(step -> steps.add(step(step, ledgers.getOrDefault(step.number(), TrafficLedger.EMPTY))));
        var reason = Stream.of(rollout.intent().pauseReason(), rollout.reason())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return new JsonObject()
                .put("id", Integer.toString(rollout.number()))
                .put("state", rollout.state().label())
                .put("reason", nullIfEmpty(reason))
                .put("from", nullIfEmpty(rollout.from()))
                .put("to", rollout.to())
                .put("started_by", rollout.request().user())
                .put("started_at", isoTime(rollout.startedMillis()))
                .put("ended_at", rollout.hasEnded() ? isoTime(rollout.endedMillis()) : null)
                .put("settings", new JsonObject(rollout.options().values()))
                .put(
                        "skipped",
                        rollout.intent().skipped().stream()
                                .map(DirectorName::value)
                                .sorted()
                                .toList())
                .put("ledger", ledger(ledgers.values().stream().reduce(TrafficLedger.EMPTY, TrafficLedger::plus)))
                .put("steps", steps);
    }

    private static JsonObject step(RolloutStep step, TrafficLedger ledger) {
        return new JsonObject()
                .put("number", step.number())
                .put("director", step.director().value())
                .put("rollback", step.change().rollback())
                .put("from", step.change().from())
                .put("to", step.change().to())
                .put("state", step.state().label())
                .put("problem", nullIfEmpty(step.problem()))
                .put("output", nullIfEmpty(step.output()))
                .put("unconfirmed_gateways", Objects.requireNonNullElse(step.unconfirmedGateways(), List.<String>of()))
                .put("started_at", isoTime(step.startedMillis()))
                .put("ended_at", step.isOpen() ? null : isoTime(step.sinceMillis()))
                .put("ledger", ledger(ledger));
    }

    private static JsonObject ledger(TrafficLedger ledger) {
        var json = new JsonObject()
                .put("requests_in", ledger.requestsIn())
                .put("streams_in", ledger.streamsIn())
                .put("handed_over", ledger.handedOver())
                .put("failed", ledger.failed())
                .put("retried", ledger.retried())
                .put("possibly_duplicated", ledger.possiblyDuplicated())
                .put("longest_wait_ms", ledger.longestWaitMillis());
        return ledger.messages().equals(TrafficLedger.Messages.NONE)
                ? json
                : json.put("messages", messages(ledger.messages()));
    }

    private static JsonObject messages(TrafficLedger.Messages messages) {
        return new JsonObject()
                .put("received", messages.received())
                .put("handed_over", messages.handedOver())
                .put("failed", messages.failed())
                .put("possibly_duplicated", messages.possiblyDuplicated());
    }

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }
}
