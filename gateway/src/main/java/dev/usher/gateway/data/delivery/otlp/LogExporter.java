package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.ArrivalStamps;
import dev.usher.gateway.data.director.EndpointHealth;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the OTLP requests of one listener with `director_protocol: otlp_http`, and supplies the names and timestamps
/// that go into them. *Confined to one event loop.*
public interface LogExporter {

    /// Returns the source of the messages' timestamps, which the whole process shares.
    ArrivalStamps stamps();

    String listenerName();

    /// Returns the name of the Device that is registered with the address `source`; null if there is none.
    @Nullable
    String deviceName(IpAddress source);

    /// Sends `body`, an encoded `ExportLogsServiceRequest`, to `target`. It takes ownership of the buffer.
    ///
    /// @param done called once in a later task, unless the request is cancelled before
    Request send(Target target, ByteBuf body, Consumer<Answer> done);

    /// The Director to which a request goes.
    ///
    /// @param place a small number that differs between the exports which a listener has at `endpoint` at one time
    /// @param suspect whether the messages are the likely cause of a failure, which then ejects no Director
    record Target(DirectorSelector directors, EndpointHealth endpoint, int place, boolean suspect) {}

    /// The handle of a request that is under way. *Thread-safe.*
    interface Request {
        /// Whether the Director may have received the request. After [#cancel], a false result stays false.
        boolean wasSent();

        /// Whether a part of the request has not left the gateway's process yet.
        boolean isInProcess();

        /// Ends the request with [Answer#WITHDRAWN], unless it has left the process by the time that its
        /// event loop handles this call.
        void withdraw();

        void cancel();
    }

    /// The outcome of one request: the Director's answer, or the reason why there is none.
    ///
    /// @param code [Trouble#STATUS] followed by the answer's HTTP status, or else a code for why there is no
    ///     answer
    /// @param waitMillis the wait that the Director has asked for; negative if it names no time
    /// @param rejectedRecords the number of records that a partial success has rejected
    /// @param quote the Director's own words, fit to be shown; null if there are none
    record Answer(
            ExchangeOutcome outcome,
            String code,
            long waitMillis,
            long rejectedRecords,
            @Nullable String quote) {
        public static final Answer WITHDRAWN = new Answer(ExchangeOutcome.ENDED_BY_GATEWAY, "withdrawn", -1, 0, null);

        static final Answer TIMEOUT =
                new Answer(ExchangeOutcome.UNANSWERED, RejectionCause.DIRECTOR_TIMEOUT.code(), -1, 0, null);

        public static Answer ofGateway(RejectionCause cause) {
            return new Answer(ExchangeOutcome.ENDED_BY_GATEWAY, cause.code(), -1, 0, null);
        }

        boolean accepts() {
            return outcome == ExchangeOutcome.ACCEPTED || outcome == ExchangeOutcome.PARTLY_REJECTED;
        }

        boolean throttles() {
            return outcome == ExchangeOutcome.THROTTLED || blamesDirector() && waitMillis >= 0;
        }

        /// Whether the answer is a 502, 503 or 504 that names no time to wait. OTLP asks to try again
        /// by those. It is also true for an answer that [#meaningAt] has turned into a push-back.
        boolean isUnavailable() {
            return outcome == ExchangeOutcome.UNAVAILABLE || outcome == ExchangeOutcome.FAILED;
        }

        /// Whether the answer is a push-back, which is one that a limit or an overload gives: 429, 502,
        /// 503, 504, or another server error that names a time to wait. It is also true for an answer
        /// that [#meaningAt] has turned into a push-back.
        boolean pushesBack() {
            return throttles() || isUnavailable();
        }

        /// Whether a limit may have given this answer. An operator can choose any status for a limit,
        /// and HAProxy's default is 403. Ruled out are the statuses that find fault with the data,
        /// and the 260 with which Loki answers a blocked tenant.
        boolean mayComeFromLimit() {
            return pushesBack()
                    || code.startsWith(Trouble.STATUS)
                            && !code.startsWith(Trouble.STATUS + 2)
                            && outcome != ExchangeOutcome.INVALID
                            && outcome != ExchangeOutcome.TOO_LARGE;
        }

        /// Returns this answer as a push-back if `director` has shown that a limit gives it, and else
        /// unchanged.
        Answer meaningAt(SyslogExportHistory director, long nanos) {
            return !pushesBack() && director.isAnswerOfLimit(code, nanos)
                    ? new Answer(ExchangeOutcome.UNAVAILABLE, code, waitMillis, rejectedRecords, quote)
                    : this;
        }

        /// Whether the answer is a 204. An acceptance without a body, such as Loki's, cannot tell of a
        /// partial success.
        boolean mayHideRejections() {
            return code.equals(Trouble.STATUS + 204);
        }

        boolean isTimeout() {
            return code.equals(RejectionCause.DIRECTOR_TIMEOUT.code());
        }

        boolean blamesDirector() {
            return outcome.fault == ExchangeOutcome.Fault.DIRECTOR;
        }

        /// Whether the answer leaves open whether the Director has stored the request's messages.
        boolean isInconclusive() {
            return switch (outcome) {
                case FAILED,
                        FAILED_FOR_NOW,
                        INTERNAL_ERROR,
                        BUSY_ERROR,
                        DEADLINE_EXCEEDED,
                        INTERRUPTED,
                        UNANSWERED,
                        BROKEN_STREAM,
                        ENDED_BY_GATEWAY,
                        ABANDONED -> true;
                case ACCEPTED,
                        PARTLY_REJECTED,
                        INVALID,
                        TOO_LARGE,
                        THROTTLED,
                        EXHAUSTED,
                        BUSY,
                        UNAVAILABLE,
                        REDIRECTED,
                        REJECTED,
                        UNSUPPORTED,
                        REQUEST_TIMEOUT -> false;
            };
        }

        /// Returns the wait that the Director has asked for, between 100 ms and `longestNanos`, or
        /// `usualNanos` if it names no time.
        long waitNanos(long usualNanos, long longestNanos) {
            return waitMillis < 0
                    ? usualNanos
                    : Duration.ofMillis(Math.clamp(
                                    waitMillis,
                                    100,
                                    Duration.ofNanos(longestNanos).toMillis()))
                            .toNanos();
        }

        Answer withRejected(long records) {
            return new Answer(outcome, code, waitMillis, records, quote);
        }
    }
}
