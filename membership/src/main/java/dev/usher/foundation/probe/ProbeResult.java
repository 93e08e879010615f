package dev.usher.foundation.probe;

/// Result of one health check. *Immutable.*
///
/// @param description one line for logs and people
public record ProbeResult(Cause cause, String description, long durationNanos) {

    /// Why a check succeeded or failed.
    public enum Cause {
        /// The answer was as expected; the only success.
        ANSWERED,
        /// Connection refused: no process listens on that port.
        REFUSED,
        /// No answer in time: network down, full backlog, or a hung process.
        TIMEOUT,
        /// The connection was reset.
        RESET,
        /// The connection was closed normally before an answer.
        CLOSED,
        /// The status in the answer means not ready.
        BAD_STATUS,
        /// The answer was in another protocol than expected.
        BAD_ANSWER,
        /// The TLS handshake failed, or the certificate is not trusted.
        TLS_FAILED,
        /// The host name has no address.
        UNRESOLVED,
        /// No route to the host.
        UNREACHABLE,
        /// This machine could not open a connection or run in time, which says nothing about the target.
        LOCAL_LIMIT
    }

    public boolean ok() {
        return cause == Cause.ANSWERED;
    }
}
