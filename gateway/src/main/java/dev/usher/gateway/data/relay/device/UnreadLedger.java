package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/// Remembers how many messages may lie unread at Directors after the gateway has closed their sockets, and counts them
/// as possibly lost if such a Director fails.
///
/// It has at most one entry for each endpoint and listener. A Director that leaves the rotation in good health, as for
/// a drain, is taken to have read its messages. *Confined to one event loop.*
public final class UnreadLedger {
    private final Map<Key, Unread> entries = new HashMap<>();
    private final Predicate<EndpointHealth> hasFailed;
    private final ObjLongConsumer<EndpointHealth> onCounted;
    private long lastTickNanos;

    private record Key(EndpointHealth endpoint, MessageCounters listener) {}

    private record Unread(MessageAccounting accounting, RecentMessages messages, Duration window) {}

    public UnreadLedger(Predicate<EndpointHealth> hasFailed, ObjLongConsumer<EndpointHealth> onCounted) {
        this.hasFailed = hasFailed;
        this.onCounted = onCounted;
    }

    /// Whether `endpoint` refuses traffic, or its Director is unhealthy.
    public static boolean isDead(EndpointHealth endpoint) {
        var ejection = endpoint.ejection();
        return ejection != null && ejection.unreachable()
                || !endpoint.director().passesHealthChecks();
    }

    /// @param window for how long the Director has to stay healthy until the messages are forgotten
    public void add(EndpointHealth endpoint, MessageAccounting accounting, long messages, Duration window) {
        if (messages > 0) {
            entry(endpoint, accounting, window).add(messages);
        }
    }

    /// Like [#add], but the window begins at [#onReading]: a Director whose output is blocked passes its health checks.
    public void addUntilReading(EndpointHealth endpoint, MessageAccounting accounting, long messages, Duration window) {
        if (messages > 0) {
            entry(endpoint, accounting, window).hold(messages);
        }
    }

    /// Called when `endpoint` has shown that it reads, by confirming another connection.
    public void onReading(EndpointHealth endpoint, MessageAccounting accounting) {
        var unread = entries.get(new Key(endpoint, accounting.listener()));
        if (unread != null) {
            unread.messages.startWindow();
        }
    }

    private RecentMessages entry(EndpointHealth endpoint, MessageAccounting accounting, Duration window) {
        var key = new Key(endpoint, accounting.listener());
        var before = entries.get(key);
        var recent = before == null ? new RecentMessages(lastTickNanos) : before.messages;
        entries.put(key, new Unread(accounting, recent, window));
        return recent;
    }

    /// Counts the messages of `endpoint` now, as it may be back before its health shows a failure.
    public void onFailed(EndpointHealth endpoint) {
        entries.forEach((key, unread) -> {
            if (key.endpoint.equals(endpoint)) {
                count(endpoint, unread);
            }
        });
        entries.keySet().removeIf(key -> key.endpoint.equals(endpoint));
    }

    public void runPeriodicTasks(long nowNanos) {
        lastTickNanos = nowNanos;
        entries.entrySet().removeIf(entry -> settle(entry.getKey().endpoint, entry.getValue()));
    }

    /// Returns whether the messages are counted or forgotten.
    private boolean settle(EndpointHealth endpoint, Unread unread) {
        var directors = unread.accounting.cluster();
        // This is read before the health, which another thread may change, so that a failure never looks like a drain.
        boolean selectable = directors.isSelectable(endpoint);
        var health = endpoint.director().healthCheckStatus().health();
        boolean leftHealthy = !selectable && health == DirectorHealth.UP && endpoint.ejection() == null;
        if (hasFailed.test(endpoint)) {
            count(endpoint, unread);
            return true;
        }
        unread.messages.tick(health, unread.window, lastTickNanos);
        return leftHealthy || !directors.contains(endpoint) || unread.messages.count() == 0;
    }

    private void count(EndpointHealth endpoint, Unread unread) {
        long messages = unread.messages.count();
        unread.accounting.count(Outcome.POSSIBLY_LOST, messages);
        onCounted.accept(endpoint, messages);
    }
}
