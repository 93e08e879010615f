package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.observability.TapPoint;
import org.jspecify.annotations.Nullable;

/// What a [DatagramRelay] asks of the pipeline, and tells it. *Confined to one event loop.*
public interface DatagramCallbacks {
    /// What the access log tells of a session.
    ///
    /// @param director the last one that it used; null for none
    /// @param lostDatagrams how many of them may have reached no Director
    /// @param cause null if it ended by being idle, or by a shutdown
    record SessionSummary(
            RoutedExchange routed,
            IpAddress source,
            long durationNanos,
            @Nullable DirectorName director,
            long datagrams,
            long lostDatagrams,
            long bytesIn,
            long bytesOut,
            int moves,
            @Nullable RejectionCause cause) {}

    /// Why `source` may not send; null if it may.
    @Nullable
    RejectionCause authorise(IpAddress source);

    /// The Directors of the source that was authorised last; the same instance for all sources of one route.
    DirectorSelector directors();

    /// Null unless the source that was authorised last is copied.
    @Nullable
    DatagramCopy copy();

    /// Null if the listener has none.
    @Nullable
    Spool spool();

    /// The current `spool.replay_rate`; null if there is none.
    @Nullable
    Integer replayRate();

    /// Counts a session against the limits of the listener.
    ///
    /// @return null, or the limit that is reached
    @Nullable
    RejectionCause tryAddSession(IpAddress source);

    /// Whether the sessions of the listener, or those of `source`, are within a tenth of their limit, or no file is
    /// left.
    boolean isNearlyFull(IpAddress source);

    void removeSession(IpAddress source);

    /// Counts a datagram against the rates of its source, and returns null, or which rate is exceeded.
    @Nullable
    String checkRate(IpAddress source, int bytes, long nowNanos);

    DeviceAccount acquireAccount(IpAddress source);

    /// The endpoint's port is closed, or its host cannot be found or reached.
    void onUnreachable(EndpointHealth endpoint, String reason);

    /// Logs datagrams that are counted already.
    void onDropped(DatagramDrop drop);

    /// Counts a datagram that was not accepted for its sender; [#onDropped] follows.
    default void onRefused(IpAddress source, RejectionCause cause, int bytes) {}

    /// The templates of an exporter were forgotten, as `director` was the second to fail after getting them.
    void onReplayAbandoned(IpAddress source, DirectorName director);

    void onSessionEnded(SessionSummary summary);

    /// Null unless a tap runs.
    default @Nullable TapPoint tapPoint() {
        return null;
    }

    /// Connects to `directors` for `director_protocol: tcp`.
    UpstreamCallbacks upstream(DirectorSelector directors);
}
