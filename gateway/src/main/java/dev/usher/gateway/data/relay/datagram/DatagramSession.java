package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.FlowProtocol;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DetectedFraming;
import dev.usher.gateway.core.tap.TapEvent;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.DatagramSource;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.observability.TapPoint;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks.SessionSummary;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.flow.FlowHeader;
import io.netty.buffer.ByteBuf;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The session of one authorised UDP source: adds the source's address to its datagrams, counts them, and relays
/// replies. *Confined to one event loop.*
final class DatagramSession implements DatagramSink.Content, TrafficCounter.Origin {

    private static final int OPTIONS_IDLE_FACTOR = 3;
    private static final byte[] NO_PREFIX = {};

    final SessionKey key;
    final long startNanos;
    /// The session's own queue and socket to a Director; null if its datagrams go by [SharedSinks].
    final @Nullable DatagramForwarder forwarder;
    /// The flow exporter that the session belongs to; null without `flow`.
    final @Nullable FlowExporter exporter;
    /// Caches and sends the session's flow templates; null unless its data needs templates.
    final @Nullable TemplateReplay templates;

    /// Where the session's datagrams are copied to; null if they are not copied.
    @Nullable
    DatagramCopy copy;

    /// The tenant of the session's Device; null if it has none.
    @Nullable
    String tenant;

    private final DatagramRelayContext context;
    private final DeviceAccount account;
    private final byte[] prefix;
    private final DatagramSource source;
    private final @Nullable SyslogOriginInserter origin;

    /// Where a replay leaves the templates that an earlier process has spooled; null if there can be none.
    private @Nullable RouteQueue replayed;

    private DirectorSelector directors;
    private @Nullable DirectorName director;
    /// The endpoint at which the [SessionBalance] counts this session; null if it is not counted.
    private @Nullable EndpointHealth countedAt;

    private boolean established;
    private boolean optionsSuperseded;
    private long lastNanos;
    private long datagrams;
    private long lostDatagrams;
    private long bytesIn;
    private long bytesOut;
    private int moves;
    private int uncountedDatagrams;
    private long uncountedBytes;

    /// Creates a session with the route and the copy of the source that was authorised last.
    ///
    /// @param key the session's key, whose source must be the one that was authorised last
    /// @param ownSocket whether the session gets a forwarder of its own, instead of using [SharedSinks]
    DatagramSession(DatagramRelayContext context, SessionKey key, boolean ownSocket) {
        this(context, key, ownSocket, context.callbacks.directors());
        this.copy = context.callbacks.copy();
        this.tenant = context.callbacks.tenant();
        var spool = context.callbacks.spool();
        this.replayed = spool == null || templates == null ? null : new RouteQueue(spool);
    }

    DatagramSession(DatagramRelayContext context, SessionKey key, boolean ownSocket, DirectorSelector directors) {
        this.context = context;
        this.key = key;
        this.directors = directors;
        this.startNanos = context.loop.nowNanos();
        this.lastNanos = context.loop.nowNanos();
        var mode = context.settings.sourceAddress();
        this.prefix = mode == SourceAddressMode.PROXY_V2
                ? ProxyHeaderWriter.forDatagram(
                        source(key), new InetSocketAddress(key.destination().toInetAddress(), context.port))
                : NO_PREFIX;
        this.source = new DatagramSource(key.toOrigin(context.port), prefix.length, false);
        this.origin = mode == SourceAddressMode.SYSLOG_HEADER
                ? new SyslogOriginInserter(key.source(), context.loop.ticker::epochMillis)
                : null;
        this.exporter = context.settings.flows().protocol() == FlowProtocol.NONE
                ? null
                : context.exporters.computeIfAbsent(key.source(), address -> new FlowExporter(context, address));
        this.templates = exporter != null && FlowHeader.hasTemplates(key.domain())
                ? new TemplateReplay(context, prefix, source, exporter.joinDomain(key.domain()))
                : null;
        this.account = context.callbacks.acquireAccount(key.source());
        account.setFraming(DetectedFraming.DATAGRAM);
        this.forwarder = ownSocket ? new DatagramForwarder(context, this, directors) : null;
        reroute(directors);
    }

    @Override
    public IpAddress source() {
        return key.source();
    }

    @Override
    public DeviceAccount account() {
        return account;
    }

    @Override
    public @Nullable String tenantWithoutToken() {
        return tenant;
    }

    DirectorSelector directors() {
        return directors;
    }

    /// Sends to the Directors of `next` from now on, also the datagrams that wait in the session's own queue.
    void reroute(DirectorSelector next) {
        directors = next;
        if (forwarder == null) {
            account.routeTo(next.routed().cluster().name(), null);
        }
    }

    private static InetSocketAddress source(SessionKey key) {
        return new InetSocketAddress(key.source().toInetAddress(), key.port());
    }

    /// Queues a datagram of the Device at `target`.
    ///
    /// @return whether the datagram is to be copied too. One that exceeds a rate limit is copied only if it has new
    ///     templates, which the copy's later data needs.
    boolean relay(ByteBuf datagram, DatagramSink target) {
        if (exporter != null) {
            exporter.onDatagram(this);
        }
        int start = datagram.readerIndex();
        int length = datagram.readableBytes();
        if (!hasUncounted()) {
            context.backlogs.countLater(this::count);
        }
        uncountedDatagrams++;
        uncountedBytes += length;
        var exceeded = context.callbacks.checkRate(key.source(), length, context.loop.nowNanos());
        if (exceeded != null) {
            return drop(datagram, RejectionCause.RATE_LIMITED, exceeded);
        }
        int total = origin == null ? prefix.length + length : origin.prepare(datagram, start, length);
        if (total > DatagramWriter.DATAGRAM_BYTES_MAX) {
            drop(datagram, RejectionCause.BODY_TOO_LARGE, tooLarge(total));
            return true;
        }
        if (target instanceof TcpDatagramSink && BinaryGelf.matches(datagram)) {
            context.backlogs.accounting(directors).onBinaryGelf(key.source());
        }
        if (!target.offer(datagram, total, source, this)) {
            drop(
                    datagram,
                    target.waitCause(),
                    context.settings.spool() == null ? "limits.queue_size is reached" : "the spool has no room");
        } else if (context.tap != null) {
            showTo(context.tap, datagram);
        }
        return true;
    }

    private void showTo(TapPoint tap, ByteBuf datagram) {
        tap.onPassedOver(context.wantingTap, key.source(), 1);
        if (context.wantingTap == null) {
            return;
        }
        context.wantingTap.onAccepted(
                TapEvent.Kind.MESSAGE,
                key.source(),
                DetectedFraming.DATAGRAM,
                datagram,
                () -> TapPoint.destination(
                        directors.routed(), director, !directors.selectable().isEmpty()));
    }

    @Override
    public void write(ByteBuf datagram, ByteBuf out) {
        if (origin == null) {
            out.writeBytes(prefix).writeBytes(datagram, datagram.readerIndex(), datagram.readableBytes());
        } else {
            origin.write(datagram, datagram.readerIndex(), datagram.readableBytes(), out);
        }
    }

    /// Takes over the templates that a replay has read from the spool for this session, if there are any.
    void adoptTemplates() {
        if (replayed != null && templates != null) {
            templates.adopt(replayed.of(directors).replayedTemplates, key);
        }
    }

    /// Offers the datagram at `index` of the event loop's reader to the session's `copy_to` target, if the
    /// session has one.
    void offerCopy(int index) {
        if (copy != null) {
            var known = templates;
            copy.offer(index, known == null || known.cache.isEmpty() ? null : () -> known.snapshot(key));
        }
    }

    private static String tooLarge(int bytes) {
        return bytes + " bytes to send (expected: at most 65507)";
    }

    /// Returns why a spooled datagram of `length` bytes is too large to send with the PROXY header that the
    /// listener adds now; null if it fits.
    @Nullable
    String sizeProblem(int length) {
        int total = prefix.length + length;
        return total > DatagramWriter.DATAGRAM_BYTES_MAX ? tooLarge(total) : null;
    }

    DatagramSource sourceOf(SpoolBatch batch) {
        return new DatagramSource(batch.origin(), prefix.length, batch.mayBeAtDirector());
    }

    /// Queues a spooled datagram at `target`, and returns false if there is no room. It adds the PROXY header
    /// if one is configured, but no syslog origin, which was inserted before spooling.
    boolean replay(ByteBuf in, int start, int length, DatagramSource from, DatagramForwarder target) {
        var out = target.backlog.append(prefix.length + length, from);
        if (out != null) {
            out.writeBytes(prefix).writeBytes(in, start, length);
        }
        return out != null;
    }

    /// Drops a datagram, after learning any flow templates in it, and returns whether it has changed the cached
    /// templates.
    private boolean drop(ByteBuf datagram, RejectionCause cause, String detail) {
        context.tapDiscarded(key.source(), datagram, cause, detail);
        boolean changed = false;
        if (templates != null) {
            long changes = templates.cache.changes();
            templates.learn(datagram, datagram.readerIndex(), datagram.readableBytes());
            changed = changes != templates.cache.changes();
            // Otherwise all templates would precede each datagram that a rate lets pass.
            if (cause != RejectionCause.RATE_LIMITED || changed) {
                repeatTemplates();
            }
        }
        reportDropped(cause, detail);
        return changed;
    }

    /// Counts and logs one datagram that was never queued.
    void reportDropped(RejectionCause cause, String detail) {
        countLost(1);
        context.backlogs.countDropped(directors, cause, 1, key.source());
        context.callbacks.onDropped(new DatagramDrop(directors.routed(), key.source(), cause, 1, detail));
    }

    void countLost(long count) {
        lostDatagrams += count;
    }

    private boolean hasUncounted() {
        return uncountedDatagrams > 0;
    }

    /// Adds what was relayed since the last call to the metrics, the top senders and the Device's account.
    private void count() {
        if (hasUncounted()) {
            context.backlogs
                    .accounting(directors)
                    .onReceived(this, uncountedDatagrams, uncountedBytes, context.loop.nowNanos());
            if (tenant != null) {
                context.callbacks.countForTenant(directors, tenant, uncountedBytes, context.loop.nowNanos());
            }
            datagrams += uncountedDatagrams;
            bytesIn += uncountedBytes;
            uncountedDatagrams = 0;
            uncountedBytes = 0;
            lastNanos = context.loop.nowNanos();
        }
    }

    boolean isEstablished() {
        return established;
    }

    void markEstablished() {
        established = true;
        if (templates != null) {
            templates.cache.markEstablished();
        }
    }

    /// Whether the session has datagrams to send, or waits for a reply.
    boolean isBusy() {
        return forwarder != null && (forwarder.hasQueued() || forwarder.awaitsReply());
    }

    /// Notes whether a more recent session of the same observation domain has flow options too, which supersede
    /// this session's.
    void setOptionsSuperseded(boolean superseded) {
        optionsSuperseded = superseded;
    }

    /// Returns for how long the session counts as idle. A session with current flow options ages more slowly while
    /// its exporter sends in any domain, but it does age, as the exporter may have restarted without them.
    long idleNanos() {
        return exporter != null && templates != null && templates.cache.hasOptionsTemplates() && !optionsSuperseded
                ? Math.max(exporter.idleNanos(), (context.loop.nowNanos() - lastNanos) / OPTIONS_IDLE_FACTOR)
                : context.loop.nowNanos() - lastNanos;
    }

    /// The Device's own address, from which datagrams are sent with `source_address: transparent`; otherwise null.
    @Nullable
    InetSocketAddress transparentAddress() {
        return context.settings.sourceAddress() == SourceAddressMode.TRANSPARENT ? source(key) : null;
    }

    void onConnected(EndpointHealth endpoint) {
        if (director != null) {
            moves++;
            context.counters.moves.increment();
        }
        director = endpoint.director().name();
        recount();
        account.routeTo(directors.routed().cluster().name(), director);
        if (templates != null) {
            templates.request();
        }
    }

    /// The endpoint from which rebalancing could move this session; null if it cannot move. An exporter moves as a
    /// whole, so only its latest session has such an endpoint.
    @Nullable
    EndpointHealth movableTarget() {
        return forwarder == null || exporter != null && !exporter.isLatest(this) ? null : forwarder.target();
    }

    void moveTo(EndpointHealth endpoint) {
        Objects.requireNonNull(forwarder).moveTo(endpoint);
        recount();
    }

    /// Counts this session at its current endpoint in the [SessionBalance]. Exporters with templates follow their
    /// hash, and are not counted.
    void recount() {
        countAt(hasTemplates() ? null : movableTarget());
    }

    /// Takes over the place of `other` in the [SessionBalance], in which one session stands for its whole exporter.
    void takeCountOf(DatagramSession other) {
        countAt(null);
        countedAt = other.countedAt;
        other.countedAt = null;
    }

    private void countAt(@Nullable EndpointHealth endpoint) {
        if (!Objects.equals(endpoint, countedAt)) {
            context.group.balance.recount(countedAt, endpoint);
            countedAt = endpoint;
        }
    }

    /// Whether the session belongs to an exporter whose data needs templates.
    boolean hasTemplates() {
        return exporter != null && exporter.hasTemplates();
    }

    /// Has the cached templates sent again before the exporter's next data. That makes up for a dropped datagram,
    /// which may have had templates or options.
    void repeatTemplates() {
        if (exporter != null && templates != null) {
            templates.request();
            exporter.awaitReplayOf(this);
        }
    }

    /// Sends a Director's reply to the Device, and returns whether it was sent.
    boolean reply(ByteBuf datagram) {
        if (!context.socket.isOpen() || !context.writer.reply(context.socket, key, datagram)) {
            return false;
        }
        lastNanos = context.loop.nowNanos();
        bytesOut += datagram.readableBytes();
        context.backlogs.accounting(directors).onSentToDevice(datagram.readableBytes());
        return true;
    }

    /// Ends the session, and releases its forwarder, its templates and its Device account.
    ///
    /// @param cause why the session ends; null for a normal end, for which the session must not be busy
    void end(@Nullable RejectionCause cause) {
        count();
        if (forwarder != null) {
            forwarder.close(cause == null ? RejectionCause.IDLE_TIMEOUT : cause);
        }

        if (templates != null) {
            templates.cache.clear();
        }
        if (exporter != null) {
            exporter.remove(this);
        }
        countAt(null);
        account.release();
    }

    SessionSummary summary(@Nullable RejectionCause cause) {
        return new SessionSummary(
                directors.routed(),
                key.source(),
                context.loop.nowNanos() - startNanos,
                director,
                datagrams,
                lostDatagrams,
                bytesIn,
                bytesOut,
                moves,
                cause);
    }
}
