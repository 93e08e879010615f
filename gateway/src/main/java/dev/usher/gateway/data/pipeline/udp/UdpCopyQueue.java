package dev.usher.gateway.data.pipeline.udp;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.pipeline.copy.CopyQueue;
import dev.usher.gateway.data.pipeline.syslog.CopyUpstream;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks.SessionSummary;
import dev.usher.gateway.data.relay.datagram.DatagramCopy;
import dev.usher.gateway.data.relay.datagram.DatagramDrop;
import dev.usher.gateway.data.relay.datagram.DatagramRelay;
import dev.usher.gateway.data.relay.datagram.DatagramRelayContext;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends copies of datagrams by a second [DatagramRelay], which reads no socket, but has its own sessions, queues and
/// flow templates. *Confined to one event loop.*
final class UdpCopyQueue extends CopyQueue implements DatagramCopy, DatagramCallbacks {

    private final DatagramRelay relay;
    private final AuthenticatedExchange original;
    private final ServiceDirectorSelector selector;
    private final int filesPerSession;
    private final AtomicInteger sessions;

    /// The selector for the source that was authorised last.
    private ServiceDirectorSelector ofSource;

    /// Creates the queue with a relay of its own for the copies.
    ///
    /// @param routed the route of any source whose datagrams are copied to this target
    UdpCopyQueue(CopyQueue.Key key, OpenFileBudget openFiles, DatagramRelayContext context, RoutedExchange routed) {
        super(key, openFiles);
        this.original = new AuthenticatedExchange(routed, null).withoutSenderAttributes();
        this.selector = new ServiceDirectorSelector(
                state.clusters, original, listener.settings().protocol(), listener::mayUseDirectors);
        this.ofSource = selector;
        this.filesPerSession = openFiles.filesOf(listener);
        var ofCopy = context.forCopy(target, this, counters, listener.meters.templatesOfCopies(target.to()));
        this.sessions = ofCopy.group.copySessions;
        this.relay = new DatagramRelay(ofCopy);
    }

    @Override
    public void offer(int index, @Nullable Supplier<SpoolBatch> templates) {
        noteOffer();
        flushLater();
        guard(() -> relay.relayCopy(index, templates));
    }

    @Override
    public void flush() {
        relay.endRound();
    }

    @Override
    public void check(long nowNanos) {
        if (isEnding()) {
            relay.requestConfirmations();
        }
        relay.check();
    }

    @Override
    public void discard() {
        relay.endSessions(RejectionCause.ROUTE_CHANGED);
    }

    @Override
    public void reauthorise() {
        super.reauthorise();
        relay.reauthorise();
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        return relay.cut(director, cause);
    }

    @Override
    public @Nullable RejectionCause authorise(IpAddress source) {
        var copy = route(original);
        if (copy == null) {
            return RejectionCause.CLUSTER_DISABLED;
        }
        selector.reroute(copy);
        var policy = listener.policy(state.clusters.appliedSnapshot());
        ofSource = policy == null
                ? selector
                : selector.forSender(policy.senderAttributes().ofDevice(source));
        return null;
    }

    @Override
    public DirectorSelector directors() {
        return ofSource;
    }

    @Override
    public @Nullable DatagramCopy copy() {
        return null;
    }

    @Override
    public @Nullable Spool spool() {
        return null;
    }

    @Override
    public @Nullable Integer replayRate() {
        return null;
    }

    @Override
    public @Nullable RejectionCause tryAddSession(IpAddress source) {
        if (isNearlyFull(source) || !openFiles.tryTakeFromFirstHalf(filesPerSession)) {
            return RejectionCause.CONNECTION_LIMIT;
        }
        sessions.incrementAndGet();
        return null;
    }

    @Override
    public boolean isNearlyFull(IpAddress source) {
        return sessions.get() >= listener.settings().limits().connections();
    }

    @Override
    public void removeSession(IpAddress source) {
        sessions.decrementAndGet();
        openFiles.release(filesPerSession);
    }

    /// Returns null, so that no copy is refused for its rate. The rate limits apply to the originals.
    @Override
    public @Nullable String checkRate(IpAddress source, int bytes, long nowNanos) {
        return null;
    }

    @Override
    public DeviceAccount acquireAccount(IpAddress source) {
        return DeviceAccount.NOT_TRACKED;
    }

    @Override
    public void onUnreachable(EndpointHealth endpoint, String reason) {
        state.clusters.recordClosedUdpPort(endpoint, reason);
    }

    @Override
    public void onRefused(IpAddress source, RejectionCause cause, int bytes) {
        counters.onCopiesDropped(1);
    }

    @Override
    public void onDropped(DatagramDrop drop) {}

    @Override
    public void onReplayAbandoned(IpAddress source, DirectorName director) {}

    @Override
    public void onSessionEnded(SessionSummary summary) {}

    @Override
    public UpstreamCallbacks upstream(DirectorSelector directors) {
        return new CopyUpstream(this, listener.settings(), (ServiceDirectorSelector) directors, SpoolOrigin.NONE);
    }
}
