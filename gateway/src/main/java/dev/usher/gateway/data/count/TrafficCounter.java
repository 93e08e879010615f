package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Counts what happens to the traffic of Devices on one route. Each event is one call, which updates the totals
/// of listener, cluster and Director, the causes of the measuring step, and the sender's account. *Confined to
/// one event loop.*
///
/// @param replays whether the messages are replayed from the spool. They stay there until they are settled,
///     which the spool then reports.
public record TrafficCounter(ListenerLedger listener, CountedRoute route, boolean replays) {
    public TrafficCounter(ListenerLedger listener, CountedRoute route) {
        this(listener, route, false);
    }

    /// The sender of counted traffic: its address, its Device account, and its token if it has one.
    public interface Origin {
        IpAddress source();

        DeviceAccount account();

        default @Nullable Token token() {
            return null;
        }

        /// Returns the tenant from the sender's certificate or Device; null if it has none, or has a token.
        default @Nullable String tenantWithoutToken() {
            return null;
        }
    }

    /// A Director's reason for not accepting an OTLP export, or a part of one.
    ///
    /// @param code the code of the [Trouble]
    public record Answered(
            String code, DirectorName director, @Nullable String quote) {}

    /// Counts messages and bytes as received from a sender. Call it before anything else is reported about
    /// these messages.
    ///
    /// @param messages the number of messages; 0 on a connection without framing
    public void onReceived(Origin from, long messages, long bytes, long nowNanos) {
        onReceived(messages);
        listener.totals.add(Count.BYTES_IN, bytes);
        from.account().add(bytes, messages, nowNanos);
        if (!listener.isOfCopy()) {
            var tally = tally();
            tally.onServed(route.routed(), from.source(), from.token(), from.tenantWithoutToken(), messages, bytes);
            tally.countTenant(from.tenantWithoutToken(), messages, bytes, null);
            from.account().onServed(route.routed(), from.token());
        }
    }

    /// Counts messages as received, without a sender or bytes. It serves copies, whose sender is counted with
    /// the original.
    public void onReceived(long messages) {
        add(Count.RECEIVED, messages);
    }

    /// Counts messages that were written to `director`: as relayed the first time, and as possibly duplicated
    /// after that.
    ///
    /// @param again whether a Director may have got the messages before
    public void onWritten(DirectorRuntimeState director, long messages, boolean again) {
        add(again ? Count.POSSIBLY_DUPLICATED : Count.RELAYED, messages);
        if (!again) {
            director.countMessages(messages);
        }
    }

    /// Counts messages as settled: they were written to a Director, and the gateway no longer keeps them. Does
    /// nothing for a replay, because the spool reports those messages.
    public void onSettled(long messages) {
        if (!replays && messages > 0) {
            listener.add(Count.SETTLED, messages);
        }
    }

    /// Counts messages that were already settled as recalled, because they will be sent again after all.
    public void onRecalled(long messages) {
        listener.add(Count.RECALLED, messages);
    }

    /// Counts datagrams that will reach no Director, both as dropped and as rejections with `cause`.
    public void onDropped(RejectionCause cause, long datagrams, @Nullable IpAddress sender) {
        listener.addRejections(cause, datagrams);
        onDropped(cause.code(), datagrams, sender);
    }

    /// Counts messages that will reach no Director as dropped, without counting a rejection. For the messages
    /// of a connection, the metrics get the cause from the connection's own end.
    ///
    /// @param code the code of the [Trouble]
    public void onDropped(String code, long messages, @Nullable IpAddress sender) {
        if (replays) {
            lose(Count.DROPPED, code, messages, sender);
        } else if (messages > 0) {
            addToCluster(Count.DROPPED, messages);
            listener.dropFromMemory(messages, loss(code), sender);
        }
    }

    /// Counts settled messages as possibly lost, because their Director may not have read them.
    ///
    /// @param sender the sender's address; null if there were several, whose parts [#onShareOfPossiblyLost] may
    ///     report afterwards
    public void onPossiblyLost(long messages, @Nullable IpAddress sender) {
        lose(Count.POSSIBLY_LOST, Trouble.POSSIBLY_LOST, messages, sender);
    }

    public void onShareOfPossiblyLost(long messages, IpAddress sender) {
        if (messages > 0 && !listener.isOfCopy()) {
            tally().attribute(loss(Trouble.POSSIBLY_LOST), sender, messages);
        }
    }

    /// Counts the next message of `sender` as possibly lost, because the gateway resets a half-closed connection
    /// that the Device has kept open.
    ///
    /// @param ignored whether the Device has written on after the half-close. Only that is a trouble, because most
    ///     quiet Devices notice the close before they write.
    public void onLeftOpen(IpAddress sender, boolean ignored) {
        if (ignored) {
            listener.onCloseIgnored(loss(Trouble.CLOSE_IGNORED), sender);
        } else {
            listener.onCloseUnanswered();
        }
    }

    /// Counts messages of an OTLP export that a Director has rejected for good, and blames that Director.
    ///
    /// @param reached whether an earlier attempt may have brought the messages to a Director; they then count
    ///     as possibly lost instead of dropped
    public void onRejected(Answered cause, long messages, @Nullable IpAddress sender, boolean reached) {
        if (messages == 0) {
            return;
        }
        if (reached) {
            onSettled(messages);
            lose(Count.POSSIBLY_LOST, cause.code, messages, sender);
        } else {
            onDropped(cause.code, messages, sender);
        }
        listener.blame(loss(cause.code), cause, 0, null);
    }

    /// Counts messages of `sender` that are set aside for the first time, because their Director keeps refusing
    /// them while it accepts others.
    public void onSetAside(Answered cause, long messages, IpAddress sender) {
        listener.blame(
                Trouble.of(false, Trouble.ASIDE + cause.code, TrafficUnit.MESSAGES, route.routed()),
                cause,
                messages,
                sender);
    }

    /// Counts an OTLP export that a Director has refused, and whose messages will be sent again.
    ///
    /// @param tenant the tenant that the export names; null if it names none
    /// @param sender the Device that is blamed, and whose messages wait apart from the others; null for any
    ///     other export
    public void onExportRefused(Answered cause, @Nullable String tenant, @Nullable IpAddress sender) {
        listener.onExportRefused(route.routed(), tenant, cause, sender);
    }

    /// Records `director` as holding traffic up, if an OTLP export has waited so long for its answer (`nanos`)
    /// that it is late. Does nothing for copies.
    ///
    /// @param device the Device that is the likely cause; null if the Director is
    public void onAwaitingAnswer(DirectorRuntimeState director, @Nullable IpAddress device, long nanos) {
        if (nanos >= RequestCounter.LATE_NANOS && !listener.isOfCopy()) {
            tally().pairOf(route.routed()).obstacle = new ListenerLastMinute.Obstacle(director.name(), false, device);
        }
    }

    /// Counts one message of `sender` that was relayed with its end cut off.
    ///
    /// @param tooLong true if the message was over the size limit; false if the rest of it never came
    public void onTruncated(IpAddress sender, boolean tooLong) {
        lose(Count.TRUNCATED, tooLong ? Trouble.TRUNCATED : Trouble.MESSAGE_CUT, 1, sender);
    }

    /// Counts the trouble that a datagram of compressed or chunked GELF is relayed as if it were text.
    public void onBinaryGelf(IpAddress sender) {
        if (!listener.isOfCopy()) {
            tally().onImpaired(loss(Trouble.BINARY_GELF), sender, 1);
        }
    }

    public void onDiscarded(long bytes) {
        listener.totals.add(Count.DISCARDED_BYTES, bytes);
    }

    public void onSentToDevice(long bytes) {
        listener.totals.add(Count.BYTES_OUT, bytes);
    }

    /// Counts the time for which a rate limit has held a connection of `sender` back, and notes the sender as
    /// slowed.
    public void onThrottled(IpAddress sender, long nanos) {
        listener.totals.add(Count.THROTTLED_MICROS, TimeUnit.NANOSECONDS.toMicros(nanos));
        tally().onSlowed(route.routed(), sender);
    }

    public void onConnectionBegun(boolean syslog) {
        addToCluster(syslog ? Count.SYSLOG_STREAMS_IN : Count.STREAMS_IN, 1);
    }

    /// Counts a TCP connection without framing as served, when it has reached a Director. Its listener counts
    /// connections instead of messages.
    public void onConnectionServed(Origin from) {
        tally().onServed(route.routed(), from.source(), from.token(), from.tenantWithoutToken(), 1, 0);
        tally().countTenant(from.tenantWithoutToken(), 1, 0, null);
        tally().pairOf(route.routed()).onFallback += route.routed().fallbackFrom() == null ? 0 : 1;
    }

    /// Counts the end of a TCP connection: as handed over if `cause` is null, and otherwise as failed.
    ///
    /// @param trouble the trouble to report for the sender; null if the end costs the sender nothing that is
    ///     not counted otherwise
    /// @param served whether [#onConnectionServed] was called for the connection
    public void onConnectionEnded(
            Origin from, @Nullable RejectionCause cause, @Nullable Trouble trouble, boolean served) {
        addToCluster(cause == null ? Count.HANDED_OVER : Count.FAILED, 1);
        if (cause != null) {
            listener.addRejections(cause, 1);
        }
        if (trouble != null && served) {
            tally().onDropped(trouble, from.source(), 1);
        } else if (trouble != null) {
            tally().onFailed(trouble, from.source(), from.token(), 0, listener.senders.onSeen(from.source()));
        }
    }

    private void add(Count count, long messages) {
        if (messages > 0) {
            addToCluster(count, messages);
            listener.add(count, messages, route.routed());
        }
    }

    private void lose(Count count, String code, long messages, @Nullable IpAddress sender) {
        if (messages > 0) {
            addToCluster(count, messages);
            listener.lose(count, messages, loss(code), sender);
        }
    }

    private void addToCluster(Count count, long amount) {
        var cluster = route.clusterCounts();
        if (cluster != null) {
            cluster.totals.add(count, amount);
        }
    }

    private Trouble loss(String code) {
        return Trouble.of(true, code, TrafficUnit.MESSAGES, route.routed());
    }

    private ListenerStepTally tally() {
        return route.tallies().of(listener);
    }
}
