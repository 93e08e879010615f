package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.data.delivery.simulation.MessageAudit.Message;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/// Works out which messages a fault lets the gateway send again, or count as lost. No excuse holds for any other
/// message.
final class Excuses {
    /// For so long after a fault the gateway may still act on its signs.
    private static final int DETECTION_MILLIS = 1300;

    /// By then the gateway has watched a new connection reach the idle timeout of its Director.
    private static final int JUDGEMENT_MILLIS = 10_000;

    /// By then a spool has found that its disk works again.
    private static final int REPAIR_MILLIS = 2200;

    /// So many datagrams fit into a small queue, even if each needs a batch.
    private static final int QUEUED_DATAGRAMS_MIN = 4;

    /// A larger burst can overflow a small queue before the spool takes it.
    private static final int BURST_MAX = 100;

    boolean hasRewoundDatagrams;
    boolean hadUdpQueues;

    private final SimulatedWorld world;
    private final SimulatedSetup setup;
    private final MessageAudit audit;
    private long diskFailsUntilMillis = -1;

    Excuses(SimulatedWorld world) {
        this.world = world;
        this.setup = world.setup;
        this.audit = world.audit;
    }

    void onSent(Message message, SimulatedCollector director, boolean byUdp, boolean lacksCopy) {
        message.lastDirector = director;
        message.sentByUdp = byUdp;
        message.waited = world.time.millis() > message.receivedMillis;
        message.lacksCopy = lacksCopy;
        message.neededUntilMillis = Long.MAX_VALUE;
        if (director.condition != SimulatedCollector.Condition.RUNNING
                || world.time.millis() <= director.lastSignMillis + DETECTION_MILLIS) {
            onFailed(message);
        }
    }

    /// Concerns what `director` has not confirmed.
    void onFaultOf(SimulatedCollector director) {
        director.lastFaultMillis = world.time.millis();
        world.exportAudit.hadOtherFaults = true;
        onSignOf(director);
    }

    private void onSignOf(SimulatedCollector director) {
        director.lastSignMillis = world.time.millis();
        audit.messages().stream()
                .filter(each -> director.equals(each.lastDirector) && isNeeded(each))
                .forEach(this::onFailed);
    }

    /// The gateway judges a Director by its closes. Soon after a fault, an ejection or an idle close may be its sign.
    void onDoubtfulClose(SimulatedCollector director) {
        if (world.time.millis() <= director.lastFaultMillis + JUDGEMENT_MILLIS) {
            onSignOf(director);
        }
    }

    void onFailed(Message message) {
        message.failed = true;
        if (message.lacksCopy) {
            audit.allowCountedLoss(message, "in doubt without a copy");
        }
    }

    void onCopyForgotten(Message message) {
        message.lacksCopy = true;
        if (message.failed) {
            onFailed(message);
        }
    }

    /// A replay by UDP begins again when one of its Directors has failed.
    void onFailureShown(SimulatedCollector director) {
        if (audit.messages().stream()
                .anyMatch(each -> each.sentByUdp && each.failed && director.equals(each.lastDirector))) {
            onRewind();
        }
    }

    /// Concerns what is in the spool. Of its datagrams in doubt, a replay that ends keeps only the last.
    void onRewind() {
        for (var each : inSpool()) {
            // A move to another queue may be under way, which leaves both copies.
            each.rewound |= each.sends > 0 || world.exportAudit.hadRefusals();
            if (each.sentByUdp) {
                hasRewoundDatagrams = true;
                onCopyForgotten(each);
            }
        }
    }

    /// The spool also replays what it has yet to write.
    private Set<Message> inSpool() {
        var spooled = new LinkedHashSet<>(world.stored());
        if (diskFails()) {
            audit.messages().stream()
                    .filter(each -> (each.sends == 0 || each.waited) && mayBeHeld(each))
                    .forEach(spooled::add);
        }
        return spooled;
    }

    /// A search keeps what it has delivered in the spool, until the refused messages beside it have left.
    private boolean mayBeHeld(Message message) {
        return isNeeded(message) || message.waited && world.exportAudit.hadRefusals();
    }

    /// The replay of a listener that ends still sends what it has read.
    void onListenerEnds() {
        inSpool().forEach(each -> each.rewound = true);
        onRewind();
    }

    /// Concerns what is unconfirmed at the deadline of a stop.
    void onDeadline(long stopMillis) {
        audit.allowAnotherCountedLoss(
                each -> each.lacksCopy && each.sends > 1 && isNeeded(each), "in doubt at a second stop");
        audit.messages().stream()
                .filter(each -> each.sends > 0 && isNeeded(each))
                .forEach(this::onFailed);
        if (!setup.hasSpool()) {
            audit.allowCountedLoss(each -> each.receivedMillis <= stopMillis && isNeeded(each), "in memory at a stop");
        }
    }

    /// A file that has lost its cursor and its end also counts messages that were replayed since the last sync, and
    /// one copy of a message that was moving to another queue.
    void onPowerFailure(long syncedMillis, Set<Message> stored) {
        audit.allowAnotherCountedLoss(
                each -> setup.hasSpool()
                        && (each.failed || each.rewound || each.neededUntilMillis >= syncedMillis)
                        && (!stored.contains(each) || each.wasAside || each.copiesMax > 1),
                "not synced");
        stored.forEach(each -> each.mayBeRepeatedUncounted |= each.sends > 0 || each.copiesMax > 1);
        onRewind();
    }

    void onDiskFails(long millis) {
        diskFailsUntilMillis = Math.max(diskFailsUntilMillis, world.time.millis() + millis + REPAIR_MILLIS);
    }

    /// The gateway has dropped some of `datagrams` as it read them.
    void onDroppedAtOnce(Collection<Message> datagrams) {
        boolean small = setup.queueBytes() < SimulatedSetup.AMPLE_BYTES;
        if (small
                && audit.messages().stream().filter(this::isNeeded).count() > QUEUED_DATAGRAMS_MIN
                && (setup.spoolBytes() < SimulatedSetup.AMPLE_BYTES || diskFails() || datagrams.size() > BURST_MAX)) {
            datagrams.stream()
                    .filter(each -> each.sends == 0)
                    .forEach(each -> audit.allowCountedLoss(each, "queue full"));
        }
    }

    /// The gateway has just counted a loss. Excuses the messages that are beyond a limit at this moment.
    void onLossCounted() {
        world.exportAudit.onLossCounted();
        if (diskFails()) {
            var stored = world.stored();
            audit.allowCountedLoss(each -> mayBeHeld(each) && !stored.contains(each), "in memory while the disk fails");
        }
        if (!setup.hasSpool() && setup.transport() != SimulatedSetup.Transport.TCP) {
            excuseExpired(setup.copy() ? 0 : SimulatedSetup.QUEUE_MILLIS);
        }
    }

    /// A queue for a Director of UDP is dropped as a whole when it has not moved.
    private void excuseExpired(long limitMillis) {
        var waiting = audit.messages().stream()
                .filter(each -> each.sends == 0 || each.failed)
                .toList();
        long expiredMillis = world.time.millis() - limitMillis;
        long lastMillis = waiting.stream()
                .mapToLong(each -> each.receivedMillis)
                .filter(millis -> millis <= expiredMillis)
                .map(millis -> hadUdpQueues ? millis + limitMillis + SimulatedHealth.TICK_MILLIS : millis)
                .max()
                .orElse(-1);
        waiting.stream()
                .filter(each -> each.receivedMillis <= lastMillis)
                .forEach(each -> audit.allowCountedLoss(each, "waited too long"));
    }

    boolean diskFails() {
        return setup.hasSpool() && world.time.millis() <= diskFailsUntilMillis;
    }

    private boolean isNeeded(Message message) {
        return message.failed || world.time.millis() <= message.neededUntilMillis;
    }
}
