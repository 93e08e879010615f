package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// Some messages of one [SyslogBacklog] on their way to one Director, from the first write until their receipt.
/// *Confined to the event loop of that backlog.*
public interface Transfer {

    /// How long messages stay with a Director that neither reads nor confirms, if they can go to a spool.
    long STALL_NANOS_MAX = Duration.ofMillis(9_500).toNanos();

    enum State {
        /// The Director may still have to read its messages, so later ones must take no other way.
        UNDER_WAY,
        /// The Director keeps up, and always answers late, so later messages do not wait for that.
        PASSED,
        /// The Director seems to have read them, which is not certain yet.
        READ,
        CONFIRMED,
        /// With `resend: off`: the Director has them, and will never say whether it has read them.
        UNANSWERED,
        /// Some were refused or held back, and wait again. That is no reason to leave the Director.
        RETURNED,
        FAILED
    }

    /// What a failure says about the messages.
    enum Blame {
        NONE,

        /// These messages, or those of another backlog, may have caused the failure.
        SHARED,
        /// These messages may have caused it.
        ALONE
    }

    record Failure(RejectionCause cause, String reason, Blame blame) {}

    /// How soon a backlog wants its receipt.
    enum Wish {
        IN_TIME,
        /// It has nothing to add, and leaves the moment to the backlogs that share the way.
        DONE,
        SOON,
        /// Its window is full, and further messages wait.
        AT_ONCE
    }

    EndpointHealth endpoint();

    State state();

    /// Only in the state `FAILED`.
    Failure failure();

    /// Sends a copy of the batch. If that returns false, the backlog is woken when it may try again.
    ///
    /// @param risky whether a transfer has broken with the batch
    boolean offer(MessageBatch batch, boolean risky);

    void wish(Wish wish);

    /// To be called with each periodic run.
    void check(long nowNanos);

    /// For how long the way to the Director has been open.
    long openNanos();

    /// For how long the Director has had to read or confirm, without any progress.
    long stalledNanos();

    /// For how long messages that it has taken have stayed in the gateway's process.
    long unsentNanos();

    /// False while no Director can have any of its messages.
    boolean hasSent();

    /// Takes no more messages, and tries to get those out of the process.
    void urge();

    /// Asks for the requests back that are still in the process. A byte stream has none.
    default void withdraw() {}

    /// Stops waiting for an answer that the Director need not give.
    ///
    /// @param urgent false to go on waiting for a Director that has answered before
    void endIfUnanswered(boolean urgent);

    /// Called when the Director has given no receipt in time, just before [#leave].
    default void onTimeout() {}

    /// Gives up the receipt. No other call may follow.
    void leave();
}
