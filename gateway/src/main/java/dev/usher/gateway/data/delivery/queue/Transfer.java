package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// Some messages of one [SyslogBacklog] on their way to one Director, from the first write until their receipt.
/// *Confined to the event loop of that backlog.*
public interface Transfer {

    /// How long messages stay with a Director that neither reads nor confirms, if they can go to a spool. After
    /// that time a connection in the state `PASSED` fails too, and an OTLP request that a backlog leaves counts
    /// as timed out.
    long STALL_NANOS_MAX = Duration.ofMillis(9_500).toNanos();

    enum State {
        /// The Director may still have to read the transfer's messages, so later messages must not take
        /// another way.
        UNDER_WAY,
        /// All is sent, and the Director keeps up but always closes late. Later messages go ahead without
        /// waiting for that close.
        PASSED,
        /// The Director seems to have read the messages, but the confirmation is not certain yet.
        READ,
        CONFIRMED,
        /// With `resend: off`, the Director has got the messages, and will never say whether it has read
        /// them.
        UNANSWERED,
        /// Some messages were refused or held back, and wait again in their backlog. That is no reason to
        /// leave the Director.
        RETURNED,
        FAILED
    }

    /// Says whether the messages of a failed transfer may have caused the failure.
    enum Blame {
        NONE,

        /// Several backlogs had written to the connection, and the messages of any of them may have
        /// caused the failure.
        SHARED,
        /// The messages of this backlog may have caused the failure, and no other backlog had written to
        /// the connection.
        ALONE
    }

    record Failure(RejectionCause cause, String reason, Blame blame) {}

    /// How soon a backlog wants the confirmation of its transfer.
    enum Wish {
        IN_TIME,
        /// The backlog has nothing to add, and lets the other backlogs on the same connection decide when
        /// to confirm.
        DONE,
        SOON,
        /// The backlog needs the confirmation at once, because its window is full and further messages
        /// wait.
        AT_ONCE
    }

    EndpointHealth endpoint();

    State state();

    /// Returns why the transfer has failed. Call it only in the state `FAILED`.
    Failure failure();

    /// Sends `batch`, which stays with the caller. Returns false if the transfer cannot take it now; the backlog is
    /// then woken when it may try again.
    ///
    /// @param risky whether an earlier transfer has broken with this batch
    boolean offer(MessageBatch batch, boolean risky);

    void wish(Wish wish);

    /// Does the transfer's periodic work, such as measuring stalls. Call it with each periodic run.
    void check(long nowNanos);

    /// Returns how long the transfer's connection has been open, or for OTLP how long ago the transfer began.
    long openNanos();

    /// Returns how long the transfer has waited for the Director to read or confirm, without any progress. For
    /// OTLP a wait of less than a second counts as 0.
    long stalledNanos();

    /// Returns how long messages that this transfer has taken have stayed in the gateway's process, unsent.
    long unsentNanos();

    /// Whether any message of this transfer may have reached the Director.
    boolean hasSent();

    /// Tries to get the messages that this transfer has taken out of the process at once. A TCP connection then
    /// takes no more messages, and an OTLP export starts without waiting for more.
    void urge();

    /// Cancels the transfer's requests that have not left the process, so that their messages return to the
    /// backlog. Does nothing for TCP.
    default void withdraw() {}

    /// Ends the transfer as `UNANSWERED` if a Director with a proven collector has left the connection open for
    /// two seconds after the half-close. It is for `resend: off`, where a Director need not close. Does nothing
    /// for OTLP.
    ///
    /// @param urgent whether to stop waiting also for a Director that has closed connections before
    void endIfUnanswered(boolean urgent);

    /// Whether the backlog should abandon this replayed transfer, because it gets no answer while Directors accept
    /// later requests. The spool can delete nothing behind it meanwhile. Always false for TCP.
    default boolean blocksReplay() {
        return false;
    }

    /// Called when the Director has given no receipt in time, just before [#leave].
    default void onTimeout() {}

    /// Detaches the backlog from this transfer, without waiting for a confirmation. No other call may follow.
    void leave();
}
