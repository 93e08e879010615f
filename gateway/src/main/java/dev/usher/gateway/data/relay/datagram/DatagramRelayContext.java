package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.CopyTarget;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.SessionMode;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.state.CopyCounters;
import dev.usher.gateway.data.state.DatagramCounters;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the sessions and queues of one listening socket share. *Confined to one event loop,* except the constructor.
public final class DatagramRelayContext {

    final ListenerSettings listener;
    final UdpListenerSettings settings;
    final UdpSocket socket;
    final int port;
    final EventLoop eventLoop;
    final Ticker ticker;
    final DatagramCallbacks callbacks;
    final MessageCounters messages;
    final DatagramCounters counters;
    final DatagramReader reader;
    final DatagramWriter writer;
    final SentDatagrams sent;
    private DatagramHeapBudget.Share heap = DatagramHeapBudget.WAITING.new Share();
    final IcmpErrorFilter icmpErrors = new IcmpErrorFilter();
    /// Each counts what one session has got in the current round of reading.
    final List<Runnable> uncounted = new ArrayList<>();
    /// The forwarders that got datagrams in the current round of reading.
    final List<DatagramForwarder> unflushed = new ArrayList<>();
    final QueueBacklog backlog;
    /// Sockets that nothing is sent by any more, and whose Directors may still be busy with what they got.
    final Set<DirectorSocket> retiring = new LinkedHashSet<>();
    /// The last datagrams of sockets that are closed; with a spool, those that cannot be sent again.
    final UnreadLedger unread;
    /// Has only addresses that have a session, and none without `flow`.
    final Map<IpAddress, FlowExporter> exporters = new HashMap<>();

    /// How many datagrams a replay has sent to each endpoint; the replay empties it.
    final Map<EndpointHealth, Long> replayed = new HashMap<>();

    /// The time of the current event.
    long nowNanos;
    /// Of all queues together.
    long queuedBytes;
    /// For how long a Director that has stopped reading may still be shown as healthy.
    Duration unreadWindow = SentDatagrams.UNREAD_MIN;

    /// Whether the socket is no longer read.
    boolean closing;

    /// Whether its datagrams come from the spool, which keeps them until they are confirmed.
    boolean replays;

    /// Whether its datagrams are copies.
    boolean isCopy;

    /// The last endpoint that has failed with datagrams; a replay resets it.
    @Nullable
    EndpointHealth failed;

    public DatagramRelayContext(
            ListenerSettings listener,
            UdpSocket socket,
            EventLoop eventLoop,
            Ticker ticker,
            DatagramCallbacks callbacks,
            MessageCounters messages,
            DatagramCounters counters) {
        this(
                listener,
                (UdpListenerSettings) listener.protocol(),
                socket,
                eventLoop,
                ticker,
                callbacks,
                messages,
                counters);
    }

    private DatagramRelayContext(
            ListenerSettings listener,
            UdpListenerSettings settings,
            UdpSocket socket,
            EventLoop eventLoop,
            Ticker ticker,
            DatagramCallbacks callbacks,
            MessageCounters messages,
            DatagramCounters counters) {
        this.listener = listener;
        this.settings = settings;
        this.unread = new UnreadLedger(DirectorSocket::hasFailed, (_, _) -> {});
        this.socket = socket;
        this.port = socket.localAddress().getPort();
        this.sent = new SentDatagrams(settings.queueBytes(), port, messages, unread, DirectorSocket::hasFailed);
        this.eventLoop = eventLoop;
        var buffers = DatagramBuffers.of(eventLoop);
        this.reader = buffers.reader();
        this.writer = buffers.writer();
        this.ticker = ticker;
        this.backlog = new QueueBacklog(Timers.on(eventLoop), ticker, this::handle);
        this.callbacks = callbacks;
        this.messages = messages;
        this.counters = counters;
    }

    /// A context with queues, sockets and a template cache of its own.
    DatagramRelayContext forReplay() {
        var replay = new DatagramRelayContext(
                listener, socket, eventLoop, ticker, callbacks, messages, new DatagramCounters());
        replay.replays = true;
        return replay;
    }

    /// The same for a copy, which has its own counters too.
    public DatagramRelayContext forCopy(CopyTarget target, DatagramCallbacks ofCopy, CopyCounters copies) {
        var copy = new DatagramRelayContext(
                listener,
                settings.forCopy(target),
                socket,
                eventLoop,
                ticker,
                ofCopy,
                copies.messages,
                copies.datagrams);
        copy.isCopy = true;
        copy.heap = DatagramHeapBudget.COPIES.new Share();
        return copy;
    }

    /// Closes the retiring sockets whose Directors have had their time.
    void checkRetiring() {
        retiring.stream().filter(DirectorSocket::isSettled).forEach(each -> each.close(false));
        retiring.removeIf(each -> !each.isOpen());
        unread.runPeriodicTasks(nowNanos);
        sent.runPeriodicTasks(nowNanos);
    }

    /// Takes the longest time that any of `routes` needs.
    void updateUnreadWindow(Collection<DirectorSelector> routes) {
        unreadWindow = routes.stream()
                .map(directors -> SentDatagrams.unreadWindow(directors.healthSettings()))
                .max(Comparator.naturalOrder())
                .orElse(unreadWindow);
    }

    MessageAccounting accounting(DirectorSelector directors) {
        return new MessageAccounting(messages, directors, replays);
    }

    void addQueuedBytes(long bytes) {
        queuedBytes += bytes;
        heap.setUsed(queuedBytes);
    }

    /// `limits.queue_size`, or less if the heap has no room for that.
    long queuedBytesMax() {
        return heap.limit(settings.queueBytes());
    }

    boolean hasSpool() {
        return settings.spool() != null;
    }

    boolean relaysReplies() {
        return settings.session() == SessionMode.REQUEST_REPLY;
    }

    /// Runs the reaction to an event, so that a bug in it does not disturb the event loop.
    void handle(Runnable reaction) {
        nowNanos = ticker.nanos();
        try {
            reaction.run();
        } catch (RuntimeException bug) {
            callbacks.onInternalError(bug);
        }
    }

    /// To be called before datagrams of the current round leave memory, so that the ledger knows them.
    void countReceived() {
        uncounted.forEach(Runnable::run);
        uncounted.clear();
    }

    void count(DirectorSelector directors, Outcome outcome, long datagrams) {
        if (datagrams > 0) {
            accounting(directors).count(outcome, datagrams);
        }
    }

    /// Reports datagrams that were counted as received.
    void drop(
            DirectorSelector directors,
            @Nullable IpAddress source,
            RejectionCause cause,
            int datagrams,
            @Nullable String detail) {
        countReceived();
        count(directors, Outcome.DROPPED, datagrams);
        callbacks.onDropped(new DatagramDrop(directors.routed(), source, cause, datagrams, detail));
    }
}
