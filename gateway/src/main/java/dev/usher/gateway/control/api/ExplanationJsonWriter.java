package dev.usher.gateway.control.api;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Renders an explanation as JSON, with the keys of the access log where that has them.
final class ExplanationJsonWriter {
    private ExplanationJsonWriter() {}

    static JsonObject of(Explanation explanation) {
        var exchange = explanation.exchange();
        var connection = exchange.connection();
        return new JsonObject()
                .put("kind", label(explanation.kind()))
                .put("time", ClusterStatusJsonWriter.isoTime(exchange.startedAtMillis()))
                .put("request_id", exchange.requestId())
                .put("listener", exchange.listener().value())
                .put("source", exchange.source().toString())
                .put("peer", exchange.peer().toString())
                .put("protocol", exchange.protocol())
                .put("method", exchange.method())
                .put("path", exchange.path())
                .put("cluster", text(exchange.cluster()))
                .put("service", text(exchange.service()))
                .put("director", text(exchange.director()))
                .put("token", text(exchange.token()))
                .put("certificate", connection == null ? null : connection.certificate())
                .put("status", exchange.status() == 0 ? null : exchange.status())
                .put("cause", code(exchange.cause()))
                .put("retries", exchange.retries())
                .put(
                        "stages",
                        explanation.stages().stream()
                                .map(ExplanationJsonWriter::stage)
                                .toList())
                .put(
                        "directors",
                        explanation.directors().stream()
                                .map(ExplanationJsonWriter::director)
                                .toList());
    }

    private static JsonObject stage(Explanation.StageVerdict stage) {
        return new JsonObject()
                .put("stage", label(stage.stage()))
                .put("verdict", label(stage.verdict()))
                .put("cause", code(stage.cause()))
                .put("detail", stage.detail());
    }

    private static JsonObject director(Explanation.DirectorVerdict director) {
        var until = director.untilEpochMillis();
        var reason = director.reason();
        return new JsonObject()
                .put("name", director.name().value())
                .put("verdict", director.chosen() ? "chosen" : reason == null ? "candidate" : "excluded")
                .put("weight", director.weight())
                .put("reason", reason == null ? null : reason.code())
                .put("detail", director.detail())
                .put("until", until == null ? null : ClusterStatusJsonWriter.isoTime(until));
    }

    private static @Nullable String code(@Nullable RejectionCause cause) {
        return cause == null ? null : cause.code();
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static @Nullable String text(@Nullable Object name) {
        return name == null ? null : name.toString();
    }
}
