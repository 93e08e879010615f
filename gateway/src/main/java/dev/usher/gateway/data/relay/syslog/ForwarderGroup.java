package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.WeightedTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/// Keeps the forwarders of one [SyslogRelay] in step with the Directors, and says which gets the next message.
/// *Confined to one event loop.*
final class ForwarderGroup {
    /// Twice the largest pool: one that takes messages and one that finishes, for each Director.
    private static final int FORWARDERS_MAX = 2 * PoolKeys.SIZE_MAX;

    final List<SyslogForwarder> all = new ArrayList<>();

    /// The forwarders that get the messages of the current read.
    private final List<SyslogForwarder> receiving = new ArrayList<>();

    private final WeightedTurns turns = new WeightedTurns();
    private final SyslogSettings settings;
    private final DirectorSelector directors;
    private final Supplier<SyslogForwarder> factory;

    /// Any call of a forwarder may end the relay.
    private boolean aborted;

    ForwarderGroup(SyslogSettings settings, DirectorSelector directors, Supplier<SyslogForwarder> factory) {
        this.settings = settings;
        this.directors = directors;
        this.factory = factory;
    }

    /// Those that are behind are left out, so that a slow Director does not hold up the others.
    void chooseReceivers() {
        receiving.clear();
        long share = settings.queueBytes() / (2L * all.size());
        for (var forwarder : all) {
            if (!forwarder.isFinishing() && forwarder.queue.waitingBytes() < share) {
                receiving.add(forwarder);
            }
        }
        if (receiving.isEmpty()) {
            all.stream().filter(forwarder -> !forwarder.isFinishing()).forEach(receiving::add);
        }
        turns.setReceivers(receiving, forwarder -> directors.share(forwarder.endpoint()));
    }

    /// Notes that the gateway or the listener ends.
    void onClosing() {
        all.stream().map(forwarder -> forwarder.spill).filter(Objects::nonNull).forEach(SyslogSpill::onClosing);
    }

    /// False without a spool.
    boolean isSpoolFull() {
        return all.stream().anyMatch(forwarder -> forwarder.spill != null && !forwarder.spill.hasRoom());
    }

    boolean isIdle() {
        return all.stream().allMatch(SyslogForwarder::isIdle);
    }

    void advance() {
        for (int i = 0; i < all.size() && !aborted; i++) {
            all.get(i).advance();
        }
    }

    /// @return the longest time for which one has been blocked
    long runPeriodicTasks(long nowNanos) {
        long blockedNanos = 0;
        for (int i = 0; i < all.size() && !aborted; i++) {
            all.get(i).runPeriodicTasks(nowNanos);
            blockedNanos = Math.max(blockedNanos, all.get(i).blockedNanos(nowNanos));
        }
        return blockedNanos;
    }

    boolean cut(DirectorRuntimeState director, RejectionCause reason) {
        boolean connected = false;
        for (int i = 0; i < all.size() && !aborted; i++) {
            connected |= all.get(i).cut(director, reason);
        }
        return connected;
    }

    void abort() {
        aborted = true;
        all.forEach(SyslogForwarder::abort);
    }

    void clearReceivers() {
        receiving.clear();
    }

    int receivers() {
        return receiving.size();
    }

    MessageQueue nextQueue() {
        return receiving.get(turns.next()).queue;
    }

    long waitingBytes() {
        long bytes = 0;
        for (var forwarder : all) {
            bytes += forwarder.queue.waitingBytes();
        }
        return bytes;
    }

    /// Sees to it that there is one forwarder that takes messages; with `spread` one for each Director in rotation.
    void update() {
        if (settings.spread()) {
            updateSpread();
        }
        if (all.isEmpty()) {
            add();
        }
    }

    private void updateSpread() {
        all.stream().filter(SyslogForwarder::isFinished).forEach(SyslogForwarder::abort);
        all.removeIf(SyslogForwarder::isFinished);
        var missing = new ArrayList<>(directors.selectable());
        // Forwarders that cannot deliver are not replaced again and again.
        if (missing.isEmpty() || all.size() >= FORWARDERS_MAX) {
            return;
        }
        for (var forwarder : all) {
            if (!forwarder.isFinishing() && !missing.remove(forwarder.endpoint())) {
                forwarder.finish();
            }
        }
        missing.forEach(endpoint -> add().moveTo(endpoint));
    }

    private SyslogForwarder add() {
        all.add(factory.get());
        return all.getLast();
    }
}
