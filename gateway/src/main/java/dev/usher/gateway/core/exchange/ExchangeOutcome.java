package dev.usher.gateway.core.exchange;

import org.jspecify.annotations.Nullable;

/// What the end of an HTTP or gRPC exchange means. This is the only table that reads status numbers: counters, status,
/// balancer, breaker, fallback, copies and traces have their own policies, and all of them read this value.
///
/// Whether a sender tries again is taken from the OTLP specification.
public enum ExchangeOutcome {
    ACCEPTED(Fate.DELIVERED, Fault.NONE),
    /// An OTLP export was answered with success, but Directors have rejected some or all of its records.
    PARTLY_REJECTED(Fate.LOST, Fault.UNCLEAR),
    REDIRECTED(Fate.REDIRECTED, Fault.UNCLEAR),
    /// The Director rejects the data as invalid: HTTP 400 or 422, or gRPC `INVALID_ARGUMENT`.
    INVALID(Fate.LOST, Fault.UNCLEAR),
    TOO_LARGE(Fate.LOST, Fault.UNCLEAR),
    /// The Director rejects the request, for example for its path, type or credentials: an HTTP 4xx without an
    /// outcome of its own, Loki's 260, or a gRPC status such as `UNAUTHENTICATED` or `UNIMPLEMENTED`.
    REJECTED(Fate.LOST, Fault.UNCLEAR),
    /// The Director does not support the method or the version of HTTP: HTTP 501 or 505.
    UNSUPPORTED(Fate.LOST, Fault.UNCLEAR),
    /// The Director did not get the whole request in time.
    REQUEST_TIMEOUT(Fate.LOST, Fault.UNCLEAR),
    /// The Director did not finish within the time that the sender allowed: gRPC `DEADLINE_EXCEEDED` without a
    /// time to wait.
    DEADLINE_EXCEEDED(Fate.REFUSED, Fault.UNCLEAR),
    INTERRUPTED(Fate.REFUSED, Fault.UNCLEAR),
    /// The Director asks for less traffic: HTTP 429, gRPC `RESOURCE_EXHAUSTED` with a time to wait, or the refusal
    /// of another gateway whose limit holds the sender back.
    THROTTLED(Fate.REFUSED, Fault.DIRECTOR),
    /// The Director answers gRPC `RESOURCE_EXHAUSTED` without a time to wait, which senders take as final.
    EXHAUSTED(Fate.LOST, Fault.DIRECTOR),
    /// The Director cannot serve now, and says when to try again: HTTP 503 or gRPC `UNAVAILABLE`, with a time
    /// to wait.
    BUSY(Fate.REFUSED, Fault.DIRECTOR),
    /// The Director cannot serve now, and does not say when to try again: HTTP 503 or gRPC `UNAVAILABLE`,
    /// without a time to wait.
    UNAVAILABLE(Fate.REFUSED, Fault.DIRECTOR),
    /// A backend behind the Director has failed: HTTP 502 or 504, or gRPC `DATA_LOSS`, without a time to wait.
    FAILED(Fate.REFUSED, Fault.DIRECTOR),
    /// The Director reports a failure and says when to try again: HTTP 502 or 504, or gRPC `DATA_LOSS` or
    /// `DEADLINE_EXCEEDED`, with a time to wait.
    FAILED_FOR_NOW(Fate.REFUSED, Fault.DIRECTOR),
    INTERNAL_ERROR(Fate.LOST, Fault.DIRECTOR),
    /// The Director reports an internal error, such as HTTP 500, with a time to wait. Senders ignore that time,
    /// and do not send the data again.
    BUSY_ERROR(Fate.LOST, Fault.DIRECTOR),
    /// The Director could not be reached, broke off the exchange, or did not answer in time.
    UNANSWERED(Fate.REFUSED, Fault.DIRECTOR),
    /// The Director failed while a WebSocket was open. Data that it had not read is not sent again.
    BROKEN_STREAM(Fate.LOST, Fault.DIRECTOR),
    ENDED_BY_GATEWAY(Fate.REFUSED, Fault.NONE),
    /// The sender left before any answer.
    ABANDONED(Fate.REFUSED, Fault.NONE);

    /// What has become of the data of an exchange.
    public enum Fate {
        DELIVERED,
        /// The sender knows that the data was not delivered, and may send it again.
        REFUSED,
        /// The sender was told to send the data elsewhere, and the gateway cannot know whether it does.
        REDIRECTED,
        LOST
    }

    /// Whether the Director is at fault.
    public enum Fault {
        NONE,
        /// Either the request or the Director is at fault. Only the answers of other Directors can tell
        /// which.
        UNCLEAR,
        DIRECTOR
    }

    public final Fate fate;
    public final Fault fault;

    ExchangeOutcome(Fate fate, Fault fault) {
        this.fate = fate;
        this.fault = fault;
    }

    /// Returns the outcome that an answer stands for. A gRPC status other than `OK` takes precedence over the
    /// HTTP status.
    ///
    /// @param status the HTTP status; 0 if there was no answer
    /// @param grpcStatus the gRPC status; null if the answer has none
    /// @param namesTimeToWait whether the answer says when to try again
    public static ExchangeOutcome ofAnswer(int status, @Nullable Integer grpcStatus, boolean namesTimeToWait) {
        var plain = grpcStatus == null || grpcStatus == 0 ? ofHttp(status) : ofGrpc(GrpcStatus.of(grpcStatus));
        return namesTimeToWait ? plain.withTimeToWait() : plain;
    }

    /// Returns the outcome of an exchange that the gateway has rejected or ended for `cause`.
    ///
    /// @param status the HTTP status of the exchange, if it has one; 101 marks an open WebSocket
    /// @param closedInOrder whether both sides of a stream have ended it properly
    public static ExchangeOutcome ofCause(RejectionCause cause, int status, boolean closedInOrder) {
        if (cause.directorFailed()) {
            return status == 101 ? BROKEN_STREAM : UNANSWERED;
        }
        return closedInOrder && cause.isPlanned() ? ACCEPTED : ENDED_BY_GATEWAY;
    }

    /// Whether the Director says that it has no room for any sender, by HTTP 503 or gRPC `UNAVAILABLE`. An
    /// answer that asks for less traffic does not count, because it may be about the quota of one tenant.
    public boolean reportsNoRoom() {
        return this == UNAVAILABLE || this == BUSY;
    }

    private static ExchangeOutcome ofHttp(int status) {
        return switch (status) {
            case 0 -> ABANDONED;
            // Loki answers 260 when it discards the data of a blocked tenant.
            case 260 -> REJECTED;
            case 304 -> ACCEPTED;
            case 400, 422 -> INVALID;
            case 408 -> REQUEST_TIMEOUT;
            case 413 -> TOO_LARGE;
            case 429 -> THROTTLED;
            case 501, 505 -> UNSUPPORTED;
            case 502, 504 -> FAILED;
            case 503 -> UNAVAILABLE;
            default ->
                switch (status / 100) {
                    case 1, 2 -> ACCEPTED;
                    case 3 -> REDIRECTED;
                    case 4 -> REJECTED;
                    default -> INTERNAL_ERROR;
                };
        };
    }

    private static ExchangeOutcome ofGrpc(GrpcStatus status) {
        return switch (status) {
            case OK -> ACCEPTED;
            case CANCELLED, ABORTED, OUT_OF_RANGE -> INTERRUPTED;
            case DEADLINE_EXCEEDED -> DEADLINE_EXCEEDED;
            case RESOURCE_EXHAUSTED -> EXHAUSTED;
            case UNAVAILABLE -> UNAVAILABLE;
            case DATA_LOSS -> FAILED;
            case UNKNOWN, INTERNAL -> INTERNAL_ERROR;
            case INVALID_ARGUMENT -> INVALID;
            case NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, FAILED_PRECONDITION, UNIMPLEMENTED, UNAUTHENTICATED ->
                REJECTED;
        };
    }

    private ExchangeOutcome withTimeToWait() {
        return switch (this) {
            case EXHAUSTED -> THROTTLED;
            case UNAVAILABLE -> BUSY;
            case FAILED, DEADLINE_EXCEEDED -> FAILED_FOR_NOW;
            case INTERNAL_ERROR -> BUSY_ERROR;
            default -> this;
        };
    }
}
