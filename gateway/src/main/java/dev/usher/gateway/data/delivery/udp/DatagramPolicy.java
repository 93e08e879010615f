package dev.usher.gateway.data.delivery.udp;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.SpoolOverflow;
import dev.usher.gateway.data.delivery.SpoolTurn;
import dev.usher.gateway.data.delivery.UnreadCopies;
import dev.usher.gateway.data.delivery.spool.Spool;
import java.time.Duration;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Holds the behaviour that differs between the backlogs of a UDP listener with or without a spool, of a copy, and of a
/// replay. *Confined to one event loop.*
public final class DatagramPolicy {
    final boolean replays;
    final DatagramHeapBudget heap;
    final BacklogPace pace;
    final Overflows overflows;
    final BiFunction<TrafficCounter, DirectorSelector, UnreadCopies> copies;

    interface Overflows {
        /// Returns the overflow for a new backlog.
        ///
        /// @param source the sender of all its datagrams; null for a backlog that several sources share
        Overflow of(@Nullable IpAddress source);
    }

    DatagramPolicy(
            boolean replays,
            DatagramHeapBudget heap,
            BacklogPace pace,
            Overflows overflows,
            BiFunction<TrafficCounter, DirectorSelector, UnreadCopies> copies) {
        this.replays = replays;
        this.heap = heap;
        this.pace = pace;
        this.overflows = overflows;
        this.copies = copies;
    }

    /// Returns the policy for a listener's own datagrams. With a spool they are spooled, and sent ones are kept for
    /// a while to be sent again. Without a spool they wait in memory, until the queue timeout if there is one.
    ///
    /// @param spool the listener's spool; null if it has none
    public static DatagramPolicy ofListener(
            UdpListenerSettings settings,
            @Nullable Spool spool,
            Ticker ticker,
            BacklogPace pace,
            SentDatagramBudget inDoubt) {
        var timeout = settings.queueTimeout();
        if (spool == null) {
            var overflow =
                    settings.hasQueueTimeout() ? new Overflow.Drop(timeout, timeout) : new Overflow.Keep(timeout);
            return inMemory(DatagramHeapBudget.WAITING, pace, overflow);
        }
        return new DatagramPolicy(
                false,
                DatagramHeapBudget.WAITING,
                pace,
                source -> new SpoolOverflow(spool, source, SpoolTurn.ALONE, timeout),
                new SentDatagrams(spool, inDoubt, settings.queueBytes(), ticker)::newCopies);
    }

    /// Returns the policy for copies of a listener's datagrams. They are dropped after the queue timeout, and at
    /// once while all their Directors are down.
    public static DatagramPolicy ofCopy(UdpListenerSettings settings, BacklogPace pace) {
        return inMemory(DatagramHeapBudget.COPIES, pace, new Overflow.Drop(settings.queueTimeout(), Duration.ZERO));
    }

    private static DatagramPolicy inMemory(DatagramHeapBudget heap, BacklogPace pace, Overflow overflow) {
        return new DatagramPolicy(false, heap, pace, _ -> overflow, (_, _) -> UnreadCopies.NONE);
    }
}
