package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.MessageCounters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/// Delivers the copied messages of one Device's connection by forwarders of their own. *Confined to one event loop.*
public final class SyslogCopy {

    private final SyslogSettings settings;
    private final MessageAccounting accounting;
    private final SyslogFrameWriter writer;
    private final ForwarderGroup forwarders;
    private final TimeoutClock clock;
    private boolean finishing;
    private long finishedNanos;

    /// Counting takes a lock, so it waits until the originals are written.
    private int uncounted;

    /// Takes the messages of a [SyslogRelay], without their framing.
    public interface Sink {
        void offer(ByteBuf in, int start, int length, boolean cameCounted);
    }

    /// @param origin null to leave the messages as they are
    public SyslogCopy(
            SyslogSettings settings,
            UpstreamCallbacks upstream,
            MessageCounters counters,
            @Nullable SyslogOriginInserter origin,
            ByteBufAllocator allocator) {
        this.settings = settings;
        this.accounting = new MessageAccounting(counters, upstream.directors());
        this.writer = new SyslogFrameWriter(origin, settings);
        this.clock = new TimeoutClock(upstream.nowNanos());
        this.forwarders = new ForwarderGroup(
                settings,
                upstream.directors(),
                () -> new SyslogForwarder(settings, upstream, accounting, allocator, () -> clock));
        forwarders.update();
    }

    /// Queues a message until [#flush].
    public void add(ByteBuf in, int start, int length, boolean cameCounted) {
        if (forwarders.receivers() == 0) {
            forwarders.chooseReceivers();
        }
        int followingBytes = (in.writerIndex() - start - length) / forwarders.receivers();
        writer.write(
                new SyslogFrameWriter.Message(in, start, length), cameCounted, forwarders.nextQueue(), followingBytes);
        uncounted++;
    }

    private void countAdded() {
        accounting.count(MessageCounters.Outcome.RECEIVED, uncounted);
        uncounted = 0;
    }

    public void flush() {
        countAdded();
        forwarders.clearReceivers();
        forwarders.all.forEach(SyslogForwarder::advance);
    }

    /// No more messages will be added.
    public void finish(long nowNanos) {
        finishing = true;
        finishedNanos = nowNanos;
        forwarders.all.forEach(SyslogForwarder::finish);
    }

    /// Returns false if it is to be closed, as all is delivered or has waited too long.
    public boolean check(long nowNanos) {
        countAdded();
        clock.tick(nowNanos);
        forwarders.clearReceivers();
        if (!finishing) {
            forwarders.update();
        }
        long waitedNanos = finishing ? nowNanos - finishedNanos : 0;
        for (var forwarder : forwarders.all) {
            forwarder.runPeriodicTasks(nowNanos);
            waitedNanos = Math.max(waitedNanos, forwarder.blockedNanos(nowNanos));
        }
        return waitedNanos < settings.queueTimeout().toNanos()
                && !forwarders.all.stream().allMatch(SyslogForwarder::isFinished);
    }

    public void cut(DirectorRuntimeState director, RejectionCause cause) {
        forwarders.all.forEach(forwarder -> forwarder.cut(director, cause));
    }

    /// Gives up and counts what is not confirmed.
    public void close() {
        countAdded();
        forwarders.all.forEach(SyslogForwarder::abort);
    }
}
