package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.SenderTally;
import dev.usher.gateway.data.delivery.Backlog;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.DatagramSource;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.Receipt;
import dev.usher.gateway.data.delivery.RecentMessages;
import dev.usher.gateway.data.delivery.UnreadCopies;
import dev.usher.gateway.data.delivery.UnreadLedger;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.EndpointHealth;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends datagrams in order by UDP to one Director, and to another when that one may no longer be used. Sent datagrams
/// are recorded in the [UnreadLedger], and those that cannot be sent go to the [Overflow]. *Confined to one event
/// loop.*
public final class DatagramBacklog implements Backlog, PacedTurns.Sender {
    private static final int FLUSH_BYTES = 64 << 10;

    /// The most Directors that one flush tries. The next periodic run tries further ones.
    private static final int ATTEMPTS_MAX = 4;

    private static final int NEARLY_REPLAYED = 1024;

    /// The most datagrams that wait in memory for a replay to catch up. They are sent at once afterwards, so they
    /// must be few.
    private static final int BEHIND_REPLAY_MAX = 256;

    private final DatagramBacklogs shared;
    private final DatagramOutlet outlet;
    private final DatagramQueue queue;
    private final Overflow overflow;
    private final @Nullable IpAddress onlySource;
    private final Runnable onEndOfRound = this::onEndOfRound;
    private final Supplier<List<SpoolBatch>> neededTemplates;

    private Flow flow = Flow.AT_ONCE;
    private @Nullable Sent sent;
    private boolean listedAsUnflushed;

    /// Since when the queue has made no progress. A wait for the pace counts as progress.
    private long waitingSinceNanos;

    private enum Flow {
        AT_ONCE,
        /// Datagrams are sent at a limited rate, because the queue has grown during an outage and would
        /// overflow the receive buffer of a Director.
        PACED
    }

    /// The ledger entry in which the backlog's sent datagrams are recorded.
    ///
    /// @param own counts this backlog's part of `entry`, for the access log
    private record Sent(UnreadLedger.Entry entry, RecentMessages own) {}

    /// Creates a backlog that sends the datagrams of `queue` through `outlet`.
    ///
    /// @param source the sender of all its datagrams; null if several sources share the backlog
    public DatagramBacklog(
            DatagramBacklogs shared, DatagramOutlet outlet, DatagramQueue queue, @Nullable IpAddress source) {
        this.shared = shared;
        this.outlet = outlet;
        this.queue = queue;
        this.onlySource = source;
        this.overflow = shared.policy.overflows.of(source);
        this.neededTemplates = outlet::neededTemplates;
    }

    /// Adds a datagram, and returns the buffer to which the caller must write its `length` bytes. Returns null if
    /// there is no room.
    public @Nullable ByteBuf append(int length, DatagramSource source) {
        if (hasWaiting()
                && (isWritable() ? queue.usedBytes() >= FLUSH_BYTES : !listedAsUnflushed || !hasRoom(length))) {
            flush();
        }
        if (!hasRoom(length) && (isBehind() || !connect())) {
            overflow.evict(this);
            // An emptied queue takes one more, as the queues that fill the room are spooled after this round.
            if (hasWaiting() || !overflow.hasRoom(this)) {
                overflow.onRefused(this);
                return null;
            }
        }
        if (queue.isEmpty()) {
            waitingSinceNanos = shared.loop.nowNanos();
        }
        if (!listedAsUnflushed) {
            listedAsUnflushed = true;
            shared.flushLater(onEndOfRound);
        }
        shared.addWaitingBytes((long) length + DatagramQueue.OVERHEAD_BYTES);
        if (isPaced()) {
            shared.turns.onAppended();
        }
        var out = queue.append(length, overflow.isDurable() ? source : DatagramSource.UNKNOWN);
        if (onlySource == null) {
            queue.noteSender(source.origin().source());
        }
        return out;
    }

    private boolean hasRoom(int length) {
        return shared.hasRoom(queue, length);
    }

    private void onEndOfRound() {
        listedAsUnflushed = false;
        flush();
    }

    /// Sends as much as possible, and leaves the rest to the overflow.
    @Override
    public void flush() {
        for (int attempt = 0; attempt < ATTEMPTS_MAX && hasWaiting() && !isBehind() && connect(); attempt++) {
            if (outlet.sendTemplates()) {
                send();
                if (isWritable()) {
                    break;
                }
            }
        }
        if (hasWaiting()) {
            onHeldUp();
        }
    }

    private void onHeldUp() {
        if (outlet.isUnroutable()) {
            // No Director can ever be reached for these datagrams, so they would wait for ever.
            giveUp();
            return;
        }
        // Behind a replay only a few datagrams wait, provided that the spool takes any further ones.
        if (outlet.endpoint() == null && !shared.policy.replays && !(isBehind() && overflow.protects(this))) {
            flow = Flow.PACED;
        }
        overflow.onHeldUp(this);
    }

    /// Sends the waiting datagrams as [#flush] does, but without the rate limit that follows an outage.
    public void flushAtOnce() {
        endPace();
        flush();
    }

    /// Moves the outlet to another Director if it has none that may be used. Returns whether the outlet is writable
    /// afterwards.
    private boolean connect() {
        var current = outlet.endpoint();
        if (current == null || !directors().isSelectable(current) || !overflow.mayUse(this, current)) {
            outlet.leave();
            shared.unread.recallFromFailed();
            if (!isBehind()) {
                outlet.connect(endpoint -> overflow.mayUse(this, endpoint));
            }
        }
        return isWritable();
    }

    /// Sends waiting datagrams through the outlet's present socket, as far as the socket and the pace allow. That
    /// socket's Director must have the flow templates already.
    public void send() {
        while (hasWaiting() && isWritable()) {
            int sendable =
                    isPaced() && !outlet.hasDependants() ? shared.turns.allowance(this, !hasRoom(0)) : queue.size();
            if (sendable == 0) {
                shared.turns.add(this, queue.size(), blockedNanos());
                waitingSinceNanos = shared.loop.nowNanos();
                return;
            }
            int count = outlet.write(queue, sendable);
            if (count > 0) {
                onSent(count, Objects.requireNonNull(outlet.endpoint()));
            } else if (count == DatagramOutlet.REJECTED) {
                onRejected();
            }
        }
    }

    /// Handles a datagram that the kernel has refused to send. With a spool the datagram is kept and the outlet is
    /// suspended; without one it is dropped. Its size was checked, so the cause may pass: a firewall, a route or a
    /// lack of memory. An empty datagram is never kept, because a socket without epoll can never send it.
    private void onRejected() {
        if (overflow.isDurable() && queue.length(0) > 0) {
            outlet.suspend();
        } else {
            drop(1, RejectionCause.DIRECTOR_CONNECT_FAILED);
            outlet.onRejected();
        }
    }

    private void onSent(int count, EndpointHealth endpoint) {
        waitingSinceNanos = shared.loop.nowNanos();
        shared.turns.onSent(this, count);
        shared.countReceived();
        var current = sentTo(endpoint);
        var entry = current.entry;
        entry.add(count, waitingSinceNanos);
        current.own.add(entry.step(), count);
        int again = 0;
        int before = queue.usedBytes();
        for (int rest = count; rest > 0; ) {
            int batch = queue.firstBatch(rest);
            again += queue.firstSource().sentBefore() ? batch : 0;
            entry.copies.add(entry.step(), waitingSinceNanos, queue, batch, neededTemplates);
            removeFirst(batch);
            rest -= batch;
        }
        onShrunk(before);
        entry.accounting.onSettled(count);
        entry.accounting.onWritten(endpoint.director(), count - again, false);
        entry.accounting.onWritten(endpoint.director(), again, true);
    }

    private Sent sentTo(EndpointHealth endpoint) {
        reportSettled();
        if (sent == null
                || !sent.entry.endpoint.equals(endpoint)
                || !sent.entry.accounting.route().equals(directors())) {
            sent = new Sent(
                    shared.unread.ofDatagrams(
                            endpoint, shared.accounting(directors()), directors(), shared.policy.copies),
                    new RecentMessages());
        }
        return sent;
    }

    private void reportSettled() {
        if (sent != null && sent.entry.state() != UnreadLedger.State.IN_DOUBT) {
            if (sent.entry.state() == UnreadLedger.State.FAILED && sent.entry.copies.equals(UnreadCopies.NONE)) {
                long own = sent.own.count(sent.entry.step());
                outlet.onPossiblyLost(own);
                if (onlySource != null) {
                    sent.entry.accounting.onShareOfPossiblyLost(own, onlySource);
                }
            }
            sent = null;
        }
    }

    /// Tries again to send, and lets the overflow drop the datagrams that have waited too long.
    public void runPeriodicTasks() {
        flush();
        if (hasWaiting()) {
            overflow.expire(this);
        }
        reportSettled();
        queue.trim();
    }

    /// Moves the waiting datagrams to the spool, if there is one and as far as it has room, so that the
    /// datagrams of a successor queue behind them.
    public void evict() {
        overflow.evict(this);
    }

    /// Ends the backlog. It sends the datagrams that only the pace has held back, and leaves the rest to the
    /// overflow, which spools or drops them.
    public void close(RejectionCause cause) {
        if (isPaced() && outlet.endpoint() != null) {
            flushAtOnce();
        }
        // Forged sources can end any number of sessions, so only a shutdown may exceed the spool's size.
        if (cause == RejectionCause.SHUTTING_DOWN) {
            overflow.forceSpool(this);
        }
        overflow.evict(this);
        overflow.release(this);
        reportSettled();
    }

    /// Whether the backlog must wait, because earlier datagrams of its sources, as in the spool, must be sent
    /// first.
    public boolean isBehind() {
        return overflow.isBehind(this);
    }

    public boolean isPaced() {
        return flow == Flow.PACED;
    }

    @Override
    public boolean isWritable() {
        return outlet.isWritable();
    }

    @Override
    public DirectorSelector directors() {
        return outlet.directors();
    }

    @Override
    public Receipt receipt() {
        return Receipt.ByHealthyTime.INSTANCE;
    }

    @Override
    public boolean hasWaiting() {
        return !queue.isEmpty();
    }

    @Override
    public long countMessages(SenderTally senders) {
        if (onlySource != null) {
            senders.add(onlySource, queue.size());
        } else {
            for (int i = 0; i < Math.min(queue.size(), ATTRIBUTED_MAX); i++) {
                senders.add(queue.sender(i), 1);
            }
        }
        return queue.size();
    }

    @Override
    public long ageNanos() {
        return blockedNanos();
    }

    @Override
    public long blockedNanos() {
        return shared.loop.nowNanos() - waitingSinceNanos;
    }

    @Override
    public boolean isCritical() {
        return shared.isCritical();
    }

    /// Datagrams that the pace holds back from a Director go to the spool, whose replay has a pace too. In memory
    /// they could wait for seconds, and be lost with the process.
    @Override
    public boolean canWait(long messagesAhead) {
        if (isPaced() && isWritable()) {
            return false;
        }
        return messagesAhead == 0 || messagesAhead <= NEARLY_REPLAYED && queue.size() < BEHIND_REPLAY_MAX;
    }

    @Override
    public boolean isClosing() {
        return shared.isClosing();
    }

    @Override
    public void spoolFirst(SpoolQueue spool) {
        shared.countReceived();
        outlet.leave();
        shared.unread.recallFromFailed();
        long arrivalMillis = shared.loop.ticker.epochMillis() - TimeUnit.NANOSECONDS.toMillis(ageNanos());
        var batch = queue.copyFirst(queue.firstBatch(queue.size()), arrivalMillis);
        spool.append(batch, outlet.neededTemplates(), () -> {});
        remove(batch.messages());
    }

    @Override
    public long giveUp() {
        int count = queue.size();
        if (count > 0) {
            drop(count, outlet.dropCause());
            outlet.onDropped(count);
        }
        return count;
    }

    @Override
    public void forget() {
        remove(queue.size());
    }

    private void drop(int count, RejectionCause cause) {
        if (onlySource == null) {
            for (int i = 0; i < count; i++) {
                shared.countDropped(directors(), cause, 1, queue.sender(i));
            }
        } else {
            shared.countDropped(directors(), cause, count, onlySource);
        }
        remove(count);
    }

    private void remove(int count) {
        int before = queue.usedBytes();
        removeFirst(count);
        onShrunk(before);
    }

    private void removeFirst(int count) {
        for (int i = 0; i < count; i++) {
            outlet.onRemoving(queue);
            queue.removeFirst();
        }
    }

    private void onShrunk(int bytesBefore) {
        shared.addWaitingBytes((long) queue.usedBytes() - bytesBefore);
        if (queue.isEmpty()) {
            endPace();
        }
    }

    private void endPace() {
        if (isPaced()) {
            flow = Flow.AT_ONCE;
            shared.turns.remove(this);
        }
    }

    public void measure(BacklogGauge gauge) {
        if (hasWaiting()) {
            gauge.onWaiting(this, Math.max(overflow.usedTime(this), shared.fill(queue)));
        }
    }
}
