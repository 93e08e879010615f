package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.director.EndpointHealth;
import org.jspecify.annotations.Nullable;

/// Begins the [Transfer]s of one [SyslogBacklog], one at a time, and draws the conclusions from their ends. *Confined
/// to one event loop.*
public interface Transfers {

    SyslogTransport transport();

    /// That of the backlog.
    MessageQueue queue();

    /// `usual`, or another endpoint that suits the next batch better.
    EndpointHealth target(EndpointHealth usual);

    /// Prepares for a transfer to `target`, and returns whether one may begin now. To be called for as long as
    /// messages wait for that.
    ///
    /// @param settled whether no earlier transfer waits for its receipt
    boolean prepare(EndpointHealth target, boolean settled, long nowNanos);

    /// Null if the gateway has no open file left for it.
    ///
    /// @param wake runs on the event loop when the transfer has changed
    @Nullable
    Transfer begin(EndpointHealth target, Runnable wake, long nowNanos);

    /// Whether the next batch may follow those of the current transfer.
    default boolean admitsNext(long nowNanos) {
        return true;
    }

    /// Gives the current transfer the next batch, which is then unconfirmed. If that returns false, the backlog is
    /// woken when it may try again.
    boolean writeNext(Transfer current);

    /// Whether the current transfer, or else the next batch, has a connection to itself.
    default boolean isAlone() {
        return false;
    }

    /// False if the current transfer is likely to bring messages back.
    default boolean isCalm() {
        return true;
    }

    /// Whether the last [#prepare] has found that the Device has to pause after a refusal.
    default boolean isPaused() {
        return false;
    }

    /// For how long Directors have kept refusing some of its messages; negative if they do not.
    default long refusedNanos() {
        return -1;
    }

    /// Called when the backlog no longer has a current transfer.
    default void onEnded() {}

    default void onConfirmed() {}

    /// It may divide `written`, or remove what is given up.
    default void onFailed(Transfer failed, Batches written) {}
}
