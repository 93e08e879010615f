package dev.usher.gateway.core.explain;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.ExclusionReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Why one connection or request was served or refused, and by which Director.
///
/// @param exchange as the access log has it, or would have it now
/// @param stages those that apply to its listener, in their order
/// @param directors empty if no Director was to be chosen
/// @param accepted whether a Director has taken a request that has ended; null for any other exchange
public record Explanation(
        Kind kind,
        AccessLogEntry exchange,
        List<StageVerdict> stages,
        List<DirectorVerdict> directors,
        @Nullable Boolean accepted) {
    public Explanation {
        stages = List.copyOf(stages);
        directors = List.copyOf(directors);
    }

    public enum Kind {
        HYPOTHETICAL,
        LIVE,
        ENDED
    }

    /// The steps of an exchange, in their order.
    public enum Stage {
        /// The listener's allow-list, and its limits for connections.
        CONNECTION,
        TLS,
        /// Syntax and size of the head, and the shedding of load.
        REQUEST,
        ROUTE,
        ALLOW_LIST,
        TOKEN,
        RATE_LIMIT,
        DIRECTOR,
        /// Everything after the choice of a Director.
        RELAY
    }

    public enum Verdict {
        PASSED,
        REFUSED,
        NOT_REACHED
    }

    /// @param cause null unless it refused
    /// @param detail for people; may be empty
    public record StageVerdict(
            Stage stage, Verdict verdict, @Nullable RejectionCause cause, String detail) {}

    /// @param weight the one in force
    /// @param reason why it could not be chosen; null if it could
    /// @param untilEpochMillis as in [DirectorRotationStatus]; only for a hypothetical exchange
    public record DirectorVerdict(
            DirectorName name,
            boolean chosen,
            int weight,
            @Nullable ExclusionReason reason,
            String detail,
            @Nullable Long untilEpochMillis) {}
}
