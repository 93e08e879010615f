package dev.usher.gateway.control.api.resource.diagnostics;

import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.json.RecordEncoder.Flattened;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The API's form of the explanation of one exchange. Fields that the access log has too use the keys of that
/// log.
record ExplanationResponse(
        Explanation.Kind kind,
        Instant time,
        @Nullable String requestId,
        ListenerName listener,
        String source,
        String peer,
        String protocol,
        @Nullable String method,
        @Nullable String path,
        @Nullable String directorPath,
        @Nullable ClusterName cluster,
        @Nullable ServiceName service,
        @Nullable DirectorName director,
        @Nullable TokenName token,
        @Nullable String certificate,
        @Nullable Integer status,
        @Nullable RejectionCause cause,
        @Nullable Boolean accepted,
        @Nullable Long lostMessages,
        int retries,
        List<Explanation.StageVerdict> stages,
        List<Choice> directors) {

    record Choice(
            DirectorName name, String verdict, @Flattened DirectorRotationStatus rotation) {}

    /// Returns what `user` may see of `explanation`. The names of tokens and tenants need `CLUSTER_READ`, and so
    /// do the Director's path and the stages' details, which can quote them.
    static ExplanationResponse of(Explanation explanation, ApiUser user) {
        boolean showNames = user.hasPermission(Permission.CLUSTER_READ);
        var exchange = explanation.exchange();
        var connection = exchange.connection();
        var directors = explanation.directors().stream().map(ExplanationResponse::choice);
        return new ExplanationResponse(
                explanation.kind(),
                Instant.ofEpochMilli(exchange.startedAtMillis()),
                exchange.requestId(),
                exchange.listener(),
                exchange.source().toString(),
                exchange.peer().toString(),
                exchange.protocol(),
                exchange.method(),
                exchange.path(),
                showNames ? exchange.directorPath() : null,
                exchange.cluster(),
                exchange.service(),
                exchange.director(),
                showNames ? exchange.token() : null,
                connection == null ? null : connection.certificate(),
                exchange.status() == 0 ? null : exchange.status(),
                exchange.cause(),
                explanation.accepted(),
                connection == null || connection.messages() == null ? null : Long.valueOf(connection.lostMessages()),
                exchange.retries(),
                explanation.stages().stream()
                        .map(stage -> showNames ? stage : withoutNames(stage))
                        .toList(),
                user.hasPermission(Permission.DIRECTOR_READ) ? directors.toList() : List.of());
    }

    /// Returns `verdict` without its detail, unless its stage looks only at where the exchange comes from.
    private static Explanation.StageVerdict withoutNames(Explanation.StageVerdict verdict) {
        return switch (verdict.stage()) {
            case CONNECTION, TLS, ALLOW_LIST -> verdict;
            case REQUEST, ROUTE, TOKEN, RATE_LIMIT, DIRECTOR, RELAY ->
                new Explanation.StageVerdict(verdict.stage(), verdict.verdict(), verdict.cause(), "");
        };
    }

    private static Choice choice(Explanation.DirectorVerdict director) {
        var reason = director.reason();
        return new Choice(
                director.name(),
                director.chosen() ? "chosen" : reason == null ? "candidate" : "excluded",
                new DirectorRotationStatus(director.weight(), reason, director.detail(), director.untilEpochMillis()));
    }
}
