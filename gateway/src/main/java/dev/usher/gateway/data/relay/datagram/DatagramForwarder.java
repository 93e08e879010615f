package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.address.HostLookup;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.MessageLedger.Place;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queues datagrams and sends them to one Director, until that may no longer be selected; then to another. It picks a
/// Director and opens a socket only when it has something to send. *Confined to one event loop.*
final class DatagramForwarder implements QueueBacklog.Sender {
    private static final int FLUSH_BYTES = 64 << 10;
    /// One forwarder that waits may take this part of the room that all have.
    private static final int QUEUE_SHARE = 4;
    /// With a spool, datagrams wait in only this part of that room.
    private static final int SPILL_SHARE = 8;
    /// How many Directors one flush tries; the next periodic run goes on.
    private static final int ATTEMPTS_MAX = 4;

    private static final String NOT_SENT = "the kernel did not send the datagram";

    private final DatagramRelayContext context;
    private final @Nullable DatagramSession session;
    private final @Nullable FlowExporter exporter;
    private final @Nullable TemplateReplay templates;
    private final DatagramQueue queue;
    private final @Nullable DatagramSpill spill;
    private final DirectorSelector firstDirectors;
    private @Nullable DirectorSocket socket;
    private @Nullable EndpointHealth preferred;
    /// Why the last attempt to open a socket failed; null if it did not.
    private @Nullable String openFailure;
    private boolean listedAsUnflushed;
    /// Since when the queue has made no progress.
    private long waitingSinceNanos;
    /// Whether the queue has waited for a Director since it was last empty; never with a spool.
    private boolean waited;

    /// @param session null if sources share it
    DatagramForwarder(DatagramRelayContext context, @Nullable DatagramSession session, DirectorSelector directors) {
        this.firstDirectors = directors;
        this.context = context;
        this.session = session;
        this.exporter = session == null ? null : session.exporter;
        this.templates = session == null ? null : session.templates;
        this.queue = new DatagramQueue(templates);
        var spool = context.replays ? null : context.callbacks.spool();
        this.spill = spool == null
                ? null
                : new DatagramSpill(
                        new DatagramSpill.Listener(spool, context.settings, context.port, context.ticker),
                        queue,
                        session == null ? null : session.key);
    }

    /// Those of its session, which may get another route.
    DirectorSelector directors() {
        return session == null ? firstDirectors : session.directors();
    }

    /// Null while it has no Director.
    @Nullable
    EndpointHealth endpoint() {
        return socket == null || !socket.isOpen() ? null : socket.endpoint();
    }

    /// The endpoint that it has, or is going to move to; else null.
    @Nullable
    EndpointHealth target() {
        if (exporter != null) {
            return exporter.endpoint();
        }
        return preferred == null ? endpoint() : preferred;
    }

    boolean hasQueued() {
        return !queue.isEmpty();
    }

    boolean hasWaited() {
        return waited;
    }

    @Override
    public boolean isWritable() {
        return socket != null && socket.isWritable();
    }

    boolean awaitsReply() {
        return socket != null && socket.isOpen() && socket.awaitsReply();
    }

    /// Adds a datagram, whose `length` bytes the caller must write to the result; null if there is no room.
    @Nullable
    ByteBuf append(int length, DatagramSession from) {
        if (hasQueued() && (isWritable() ? queue.usedBytes() >= FLUSH_BYTES : !listedAsUnflushed || !hasRoom(length))) {
            flush();
        }
        // With a spool each queue takes one datagram, as the queues that fill the room are spooled after this round.
        if (!hasRoom(length)
                && (spill == null || hasQueued() || !spill.queue(directors()).hasRoom(context.closing))
                && (isBehindSpool() || !connect())) {
            if (spill != null) {
                spill.queue(directors()).countDropped(1);
            }
            return null;
        }
        if (queue.isEmpty()) {
            waitingSinceNanos = context.nowNanos;
        }
        if (!listedAsUnflushed) {
            listedAsUnflushed = true;
            context.unflushed.add(this);
        }
        context.addQueuedBytes((long) length + DatagramQueue.OVERHEAD_BYTES);
        if (spill != null) {
            spill.onAppended(from.key);
        }
        if (waited) {
            context.backlog.onAppended();
        }
        return queue.append(length);
    }

    /// The limits hold only for datagrams that have to wait, so a Director that is stuck costs the others nothing.
    private boolean hasRoom(int length) {
        int limit = context.settings.queueBytes();
        return queue.usedBytes() + length <= limit / QUEUE_SHARE
                && context.queuedBytes + length <= context.queuedBytesMax();
    }

    /// Why datagrams have to wait.
    RejectionCause waitCause() {
        if (openFailure != null) {
            return RejectionCause.DIRECTOR_CONNECT_FAILED;
        }
        return endpoint() == null ? directors().noDirectorCause() : RejectionCause.OVERLOADED;
    }

    void onEndOfRound() {
        listedAsUnflushed = false;
        flush();
    }

    /// Sends as much as possible, and spools what should not wait.
    @Override
    public void flush() {
        if (spill != null && templates != null && session != null) {
            templates.adopt(spill.queue(directors()).replayedTemplates, session.key);
        }
        if (!isBehindSpool()) {
            sendQueued();
        }
        waited |= hasQueued() && endpoint() == null && !context.hasSpool();
        if (context.isCopy && hasQueued() && DatagramTargets.isTargetDown(directors())) {
            // They would overflow the receive buffer of the first Director that returns, and be lost uncounted.
            drop(queue.size(), waitCause(), openFailure);
        }
        if (openFailure != null && context.hasSpool() && hasQueued() && hasForeignIpVersion()) {
            // They would hold up the spool for ever.
            drop(queue.size(), waitCause(), openFailure);
        }
        if (spill != null
                && hasQueued()
                && (context.closing
                        || context.queuedBytes >= context.queuedBytesMax() / SPILL_SHARE
                        || !spill.mayWait(directors(), context.nowNanos - waitingSinceNanos))) {
            spill(false);
        }
    }

    /// Flushes without regard to the pace.
    void flushAtOnce() {
        endPace();
        flush();
    }

    private void endPace() {
        if (waited) {
            waited = false;
            context.backlog.remove(this);
        }
    }

    private boolean hasForeignIpVersion() {
        return session != null && DatagramTargets.hasForeignIpVersion(session.transparentAddress(), directors());
    }

    private boolean isBehindSpool() {
        return spill != null && spill.messagesAhead(directors()) > 0;
    }

    /// Moves its datagrams to the spool, if there is one.
    ///
    /// @param last whether they would be lost otherwise, so that the spool's size does not count
    void spill(boolean last) {
        if (spill == null) {
            return;
        }
        context.countReceived();
        var spool = spill.queue(directors());
        while (hasQueued() && (last ? spool.isWritable() : spool.hasRoom(context.closing))) {
            leave();
            context.sent.spoolUnread();
            var batch = spill.copyFirst(queue.size(), false, context.nowNanos - waitingSinceNanos);
            spool.append(batch, neededTemplates(), () -> {});
            remove(batch.messages());
        }
    }

    private List<SpoolBatch> neededTemplates() {
        return exporter == null || session == null ? List.of() : exporter.templatesFor(session);
    }

    private void sendQueued() {
        for (int attempt = 0; attempt < ATTEMPTS_MAX && hasQueued() && connect(); attempt++) {
            var current = socket;
            if (current != null && sendTemplates(current)) {
                send(current);
                if (current.isWritable()) {
                    return;
                }
            }
        }
    }

    /// @return whether its datagrams may follow now
    private boolean sendTemplates(DirectorSocket to) {
        return exporter == null || templates == null || exporter.sendTemplates(to) && templates.send(to, queue);
    }

    /// Sends its templates to the Director of `other`, a socket of its exporter, even if it has no data.
    ///
    /// @return false if some have yet to be sent; true also if it can open no socket
    boolean replayBeside(DirectorSocket other) {
        if (endpoint() == null) {
            socket = null;
            open(other.endpoint());
        }
        return socket == null || templates == null || templates.send(socket, queue);
    }

    /// Sends what has waited for a Director if there are options among it, which the exporter's other sessions need.
    void sendWaitingOptionsBeside(DirectorSocket other) {
        if (templates != null
                && !isBehindSpool()
                && templates.findsOptions(queue)
                && replayBeside(other)
                && socket != null) {
            send(socket);
        }
    }

    private void send(DirectorSocket current) {
        while (hasQueued() && current.isWritable()) {
            boolean paced = waited && (exporter == null || !exporter.hasDependentSessions());
            int sendable = paced ? context.backlog.allowance(this, !hasRoom(0)) : queue.size();
            if (sendable == 0) {
                context.backlog.add(this, queue.size(), context.nowNanos - waitingSinceNanos);
                waitingSinceNanos = context.nowNanos;
                return;
            }
            int sent = current.write(queue, sendable);
            if (sent == DirectorSocket.REJECTED && context.hasSpool()) {
                // Its size was checked, so the cause may pass: a firewall, a route or a lack of memory.
                current.close(false);
                openFailure = NOT_SENT;
            } else if (sent == DirectorSocket.REJECTED) {
                drop(1, RejectionCause.DIRECTOR_CONNECT_FAILED, NOT_SENT);
            } else if (sent > 0) {
                context.backlog.onSent(this, sent);
                current.onSent(sent);
                context.countReceived();
                context.accounting(directors()).move(Place.MEMORY, Place.DIRECTOR, sent);
                context.count(directors(), Outcome.RELAYED, context.replays ? 0 : sent);
                waitingSinceNanos = context.nowNanos;
                removeSent(sent, current.endpoint());
            }
        }
    }

    /// @return whether it has a writable socket to a Director that may be selected
    private boolean connect() {
        var directors = directors();
        if (socket != null
                && !(socket.isOpen() && directors.isSelectable(socket.endpoint()) && !isShunned(socket.endpoint()))) {
            leave();
        }
        if (socket == null && wouldOvertake()) {
            return false;
        }
        if (socket == null && openFailure == null) {
            var target = target();
            var endpoint = target != null && directors.isSelectable(target) ? target : pick(directors);
            preferred = null;
            if (endpoint != null && !isShunned(endpoint)) {
                if (exporter != null && !endpoint.equals(target)) {
                    exporter.moveTo(endpoint);
                }
                open(endpoint);
            }
        }
        return isWritable();
    }

    /// A silent Director is selected if no other answers, but a spool is safer.
    private boolean isShunned(EndpointHealth endpoint) {
        return context.hasSpool() && DirectorSocket.hasFailed(endpoint);
    }

    /// Whether datagrams that a failed Director has got must be sent again first.
    private boolean wouldOvertake() {
        context.sent.spoolUnread();
        return context.replays ? context.failed != null : isBehindSpool();
    }

    private @Nullable EndpointHealth pick(DirectorSelector directors) {
        if (session == null || !session.hasTemplates()) {
            return session == null ? directors.pick(Set.of()) : directors.pickFor(session.key.source());
        }
        long ageNanos = context.nowNanos - session.startNanos;
        return DatagramTargets.pickExporter(session.key.source(), ageNanos, context.settings.queueTimeout(), directors);
    }

    private void open(EndpointHealth endpoint) {
        var host = HostLookup.of(endpoint.address().host());
        if (host.address() == null) {
            openFailure = "the host name " + host + " was not resolved";
            if (host.problem() != null) {
                context.callbacks.onUnreachable(endpoint, openFailure);
            }
            return;
        }
        try {
            var device = session == null ? null : session.transparentAddress();
            socket = new DirectorSocket(context, this, endpoint, host, device);
        } catch (IOException failure) {
            openFailure = String.valueOf(failure.getMessage());
            return;
        }
        if (session != null) {
            session.onConnected(endpoint);
        }
    }

    /// Sends to `endpoint` from the next datagram on, as do the other sessions of its exporter.
    void moveTo(EndpointHealth endpoint) {
        if (exporter == null) {
            retire();
            preferred = endpoint;
        } else {
            exporter.moveTo(endpoint);
        }
    }

    private void leave() {
        retire();
        if (exporter != null) {
            exporter.leave();
        }
    }

    /// Closes its socket at once if that leads to `director`.
    ///
    /// @return whether it did
    boolean cut(DirectorRuntimeState director, boolean failed) {
        if (socket == null || !socket.isOpen() || !socket.endpoint().director().equals(director)) {
            return false;
        }
        socket.close(failed);
        return true;
    }

    /// Leaves a Director that is not among `selectable`, tries again to send, and drops what has waited too long.
    void check(List<EndpointHealth> selectable) {
        if (socket != null) {
            socket.tick();
        }
        if (socket != null && !selectable.contains(socket.endpoint())) {
            leave();
        }
        if (socket != null && socket.hasOutdatedAddress()) {
            moveTo(socket.endpoint());
        }
        openFailure = null;
        flush();
        boolean expires = !context.hasSpool() || context.closing;
        if (expires
                && hasQueued()
                && context.nowNanos - waitingSinceNanos
                        >= context.settings.queueTimeout().toNanos()) {
            drop(queue.size(), waitCause(), openFailure);
        }
        queue.trim();
    }

    /// @param datagrams how many the Director may not have read
    void onDirectorFailed(DirectorSocket failed, long datagrams) {
        context.failed = failed.endpoint();
        context.sent.onFailed(failed.endpoint());
        context.count(directors(), Outcome.POSSIBLY_LOST, datagrams);

        if (session != null) {
            session.countLost(datagrams);
        }
        if (exporter != null && templates != null) {
            templates.onFailed(failed);
            exporter.requestReplay();
        }
    }

    void onReply(ByteBuf datagram) {
        boolean relayed = session != null && context.relaysReplies() && session.reply(datagram);
        (relayed ? context.counters.repliesRelayed : context.counters.repliesDropped).increment();
    }

    /// Sends what only the pace has held back, spools the rest or drops it for `cause`, and closes its socket.
    void close(RejectionCause cause) {
        if (waited && endpoint() != null) {
            flushAtOnce();
        }
        spill(cause == RejectionCause.SHUTTING_DOWN);
        if (context.replays) {
            remove(queue.size());
        }
        if (hasQueued()) {
            drop(queue.size(), cause, openFailure);
        }
        if (socket != null) {
            socket.close(false);
            socket = null;
        }
    }

    /// Closes its socket once the Director has had its time. What is queued needs another socket.
    void retire() {
        if (socket != null) {
            socket.retire();
            socket = null;
        }
    }

    /// Frees its open file until it has something to send again.
    void closeSocket() {
        if (socket != null) {
            socket.closeEarly();
            socket = null;
        }
    }

    private void drop(int count, RejectionCause cause, @Nullable String detail) {
        remove(count);
        IpAddress source = null;
        if (session != null) {
            session.countLost(count);
            session.repeatTemplates();
            source = session.key.source();
        }
        context.drop(directors(), source, cause, count, detail);
    }

    private void removeSent(int count, EndpointHealth endpoint) {
        int rest = count;
        while (spill != null && rest > 0) {
            var batch = spill.copyFirst(rest, true, 0);
            context.sent
                    .to(endpoint, spill.queue(directors()), directors())
                    .add(spill.firstSender(), batch, neededTemplates());
            remove(batch.messages());
            rest -= batch.messages();
        }
        remove(rest);
    }

    private void remove(int count) {
        int before = queue.usedBytes();
        for (int i = 0; i < count; i++) {
            if (templates != null) {
                templates.learnFromFirst(queue);
            }
            queue.removeFirst();
        }
        if (spill != null) {
            spill.onRemoved(count);
        }
        if (queue.isEmpty()) {
            endPace();
        }
        context.addQueuedBytes((long) queue.usedBytes() - before);
    }
}
