package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.DirectorChoice;
import org.jspecify.annotations.Nullable;

/// Collects what is known of an exchange of any protocol, and makes its [AccessLogEntry], which explains the values.
/// *Confined to one thread.*
public final class DecisionRecordBuilder {

    private final ListenerName listener;
    private final IpAddress peer;
    private final IpAddress source;
    private final String protocol;
    private final long nowMillis;
    private @Nullable RoutedExchange routed;
    private boolean authorised;
    private @Nullable TokenName token;
    private @Nullable DirectorName director;
    private @Nullable DirectorChoice choice;
    private @Nullable String requestId;
    private @Nullable String method;
    private @Nullable String path;
    private @Nullable String directorPath;
    private int status;
    private @Nullable ExchangeOutcome outcome;
    private @Nullable String quote;
    private @Nullable Integer grpcStatus;
    private long bytesIn;
    private long bytesOut;
    private int retries;
    private Timings timings = Timings.NONE;
    private @Nullable DeviceConnection connection;

    public DecisionRecordBuilder(
            ListenerName listener, IpAddress peer, IpAddress source, String protocol, long nowMillis) {
        this.listener = listener;
        this.peer = peer;
        this.source = source;
        this.protocol = protocol;
        this.nowMillis = nowMillis;
    }

    public DecisionRecordBuilder routed(
            @Nullable RoutedExchange routed, boolean authorised, @Nullable TokenName token) {
        this.routed = routed;
        this.authorised = authorised;
        this.token = token;
        return this;
    }

    public DecisionRecordBuilder director(
            @Nullable DirectorName director, @Nullable DirectorChoice choice, int retries) {
        this.director = director;
        this.choice = choice;
        this.retries = retries;
        return this;
    }

    public DecisionRecordBuilder request(@Nullable String requestId, @Nullable String method, @Nullable String path) {
        this.requestId = requestId;
        this.method = method;
        this.path = path;
        return this;
    }

    public DecisionRecordBuilder directorPath(@Nullable String directorPath) {
        this.directorPath = directorPath;
        return this;
    }

    public DecisionRecordBuilder response(int status, @Nullable Integer grpcStatus) {
        this.status = status;
        this.grpcStatus = grpcStatus;
        return this;
    }

    public DecisionRecordBuilder answer(ExchangeOutcome outcome, @Nullable String quote) {
        this.outcome = outcome;
        this.quote = quote;
        return this;
    }

    public DecisionRecordBuilder relayed(
            long bytesIn, long bytesOut, Timings timings, @Nullable DeviceConnection connection) {
        this.bytesIn = bytesIn;
        this.bytesOut = bytesOut;
        this.timings = timings;
        this.connection = connection;
        return this;
    }

    public DecisionRecord build(@Nullable RejectionCause cause, @Nullable String detail) {
        var entry = new AccessLogEntry(
                nowMillis - timings.totalNanos() / 1_000_000,
                listener,
                source,
                peer,
                routed == null ? null : routed.cluster().name(),
                routed == null ? null : routed.service(),
                director,
                token,
                requestId,
                method,
                path,
                directorPath,
                protocol,
                status,
                grpcStatus,
                cause,
                detail,
                bytesIn,
                bytesOut,
                retries,
                timings,
                connection);
        boolean restricted = routed != null && routed.accessCluster().allowList() != null;
        var first = routed == null ? null : routed.fallbackFrom();
        return new DecisionRecord(
                entry,
                authorised,
                routed == null ? -1 : routed.listener().table().writtenIndex(routed.route()),
                restricted,
                choice,
                first == null ? null : first.name(),
                routed == null || !authorised ? null : routed.copyTarget(),
                outcome,
                quote);
    }
}
