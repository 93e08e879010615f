package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.config.listener.CopyTarget;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation.Stage;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.data.director.DirectorChoice;
import org.jspecify.annotations.Nullable;

/// What was decided about one exchange, as `explain` shows it. It refers to no snapshot, which it would keep in
/// memory. *Immutable.*
///
/// @param authorised whether route, allow-list and token have let the exchange pass
/// @param route the index of the route that matched; -1 if that is unknown
/// @param restricted whether the exchange's cluster had an allow-list
/// @param choice the last choice of a Director; null if there was none
/// @param fallbackFrom the route's first cluster if the exchange went to its fallback; else null
/// @param copyTo the target that gets copies of this source's traffic; null if it is not copied
/// @param outcome how a request ended; null for any other exchange
/// @param quote the words of a Director that did not accept the exchange
public record DecisionRecord(
        AccessLogEntry entry,
        boolean authorised,
        int route,
        boolean restricted,
        @Nullable DirectorChoice choice,
        @Nullable ClusterName fallbackFrom,
        @Nullable CopyTarget copyTo,
        @Nullable ExchangeOutcome outcome,
        @Nullable String quote) {

    /// Whether the gateway has refused or cut the exchange, or it is a request that was not accepted in full.
    public boolean isRefused() {
        return entry.cause() != null || (outcome != null && outcome != ExchangeOutcome.ACCEPTED);
    }

    /// Returns the stage that refused or ended the exchange with its cause, or null if it has no cause.
    public @Nullable Stage refusingStage() {
        var cause = entry.cause();
        if (cause == null) {
            return null;
        }
        return authorised ? stageAfterAuthorisation(cause) : stageOfAuthorisation(cause);
    }

    private Stage stageAfterAuthorisation(RejectionCause cause) {
        if (choice != null) {
            return choice.picked() < 0 ? Stage.DIRECTOR : Stage.RELAY;
        }
        return switch (cause) {
            case RATE_LIMITED, OVER_FAIR_SHARE -> Stage.RATE_LIMIT;
            case CONNECTION_LIMIT -> isHttp() ? Stage.RATE_LIMIT : Stage.CONNECTION;
            case NO_HEALTHY_DIRECTOR, NOT_READY, CLUSTER_DISABLED -> Stage.DIRECTOR;
            default -> Stage.RELAY;
        };
    }

    private Stage stageOfAuthorisation(RejectionCause cause) {
        if (cause.isAboutToken()) {
            return Stage.TOKEN;
        }
        boolean isRequest = entry.method() != null;
        return switch (cause) {
            case ACL_DENIED -> entry.cluster() != null || isUdp() ? Stage.ALLOW_LIST : Stage.CONNECTION;

            case NO_ROUTE, NOT_INGEST, UNKNOWN_CLUSTER, CLUSTER_DISABLED, LOOP_DETECTED -> Stage.ROUTE;
            case NOT_READY -> isRequest ? Stage.ROUTE : Stage.CONNECTION;
            case TLS_HANDSHAKE_FAILED, PLAIN_HTTP_ON_TLS, CLIENT_CERTIFICATE_INVALID -> Stage.TLS;
            case RATE_LIMITED -> usesTls() ? Stage.TLS : Stage.CONNECTION;
            case OVERLOADED -> isRequest ? Stage.REQUEST : Stage.CONNECTION;
            case CONNECTION_LIMIT, SOURCE_LIMIT, LISTENER_CHANGED -> Stage.CONNECTION;
            default -> isHttp() ? Stage.REQUEST : Stage.CONNECTION;
        };
    }

    /// Whether this record is about one datagram that was dropped as it arrived.
    public boolean isOfRefusedDatagram() {
        return isUdp()
                && entry.connection() == null
                && (!authorised
                        || entry.cause() == RejectionCause.RATE_LIMITED
                        || entry.cause() == RejectionCause.BODY_TOO_LARGE);
    }

    public boolean usesTls() {
        return entry.protocol().endsWith(" TLS");
    }

    public boolean isHttp() {
        return entry.protocol().startsWith("HTTP");
    }

    private boolean isUdp() {
        return entry.protocol().equals("UDP");
    }
}
