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
    /// @param director the last Director that the session used; null for none
    /// @param lostDatagrams how many of the datagrams may have reached no Director
    /// @param cause why the session was ended; null if it is still open, or ended with nothing left to send
    ///     because it was idle or its listener stopped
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

    /// Checks whether `source` may send, and returns the cause of its refusal, or null if it may. [#directors] and
    /// [#copy] then refer to this source.
    @Nullable
    RejectionCause authorise(IpAddress source);

    /// The Directors of the source that was authorised last. They are equal for all sources of one route
    /// whose messages can share an OTLP request.
    DirectorSelector directors();

    /// The tenant of the source that was authorised last; null if it has none, and for copies.
    default @Nullable String tenant() {
        return null;
    }

    /// Counts bytes that a source of `tenant` has sent on the route of `directors`.
    default void countForTenant(DirectorSelector directors, String tenant, long bytes, long nowNanos) {}

    /// Where the datagrams of the source that was authorised last are copied to; null if they are not copied.
    @Nullable
    DatagramCopy copy();

    /// The listener's spool; null if it has none.
    @Nullable
    Spool spool();

    /// The current `spool.replay_rate`; null if there is none.
    @Nullable
    Integer replayRate();

    /// Counts a session against the limits of the listener.
    ///
    /// @return null if the session was counted, or else the cause for the limit that is reached
    @Nullable
    RejectionCause tryAddSession(IpAddress source);

    /// Whether there is little room for further sessions. For a listener, that holds if its sessions or those
    /// of `source` are within a tenth of their limit, or no file descriptor is left. For a copy, it holds once
    /// the limit of sessions is reached.
    boolean isNearlyFull(IpAddress source);

    void removeSession(IpAddress source);

    /// Counts a datagram against the rate limits of its source. Returns null if it is within them, or else a
    /// description of the rate that is exceeded.
    @Nullable
    String checkRate(IpAddress source, int bytes, long nowNanos);

    DeviceAccount acquireAccount(IpAddress source);

    /// Reports that the endpoint's port is closed, or that its host cannot be found or reached.
    void onUnreachable(EndpointHealth endpoint, String reason);

    /// Reports dropped datagrams for the access log; the caller has already counted them. Dropped copies are
    /// not logged.
    void onDropped(DatagramDrop drop);

    /// Counts a datagram that was not accepted for its sender; [#onDropped] follows.
    default void onRefused(IpAddress source, RejectionCause cause, int bytes) {}

    /// Reports that the cached templates of the exporter `source` were forgotten, because `director` was the second
    /// Director to fail after getting them.
    void onReplayAbandoned(IpAddress source, DirectorName director);

    void onSessionEnded(SessionSummary summary);

    /// Returns the point at which the listener's datagrams are shown to running taps; null unless a tap runs.
    default @Nullable TapPoint tapPoint() {
        return null;
    }

    /// Returns the callbacks by which connections to `directors` are opened for `director_protocol: tcp`.
    UpstreamCallbacks upstream(DirectorSelector directors);
}
