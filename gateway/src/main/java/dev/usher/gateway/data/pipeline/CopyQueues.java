package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.ListenerContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the [CopyQueue] of an exchange, and creates it at its first use. *Thread-safe:* a concurrent map, in which
/// each event loop has its own keys.
final class CopyQueues<Q extends CopyQueue> {

    private final Map<CopyQueue.Key, Q> queues = new ConcurrentHashMap<>();
    private final Function<CopyQueue.Key, Q> factory;

    CopyQueues(Function<CopyQueue.Key, Q> factory) {
        this.factory = factory;
    }

    /// Null if `routed` is not copied.
    @Nullable
    Q of(ListenerContext listener, EventLoopState state, RoutedExchange routed) {
        var target = routed.copyTarget();
        if (target == null) {
            return null;
        }
        var key = new CopyQueue.Key(listener, state, target);
        var queue = queues.get(key);
        return queue == null || queue.hasEnded() ? create(key) : queue;
    }

    /// Only for an instance that one event loop has to itself.
    void finish() {
        queues.values().forEach(CopyQueue::finish);
    }

    private Q create(CopyQueue.Key key) {
        queues.values().removeIf(CopyQueue::hasEnded);
        var queue = factory.apply(key);
        queues.put(key, queue);
        // Deferred, as the event loop may be visiting its groups.
        key.state().eventLoop.execute(() -> {
            key.state().register(queue);
            queue.reauthorise();
        });
        return queue;
    }
}
