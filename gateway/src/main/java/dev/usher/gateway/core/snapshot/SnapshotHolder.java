package dev.usher.gateway.core.snapshot;

import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Holds the current [ConfigurationSnapshot]. *Thread-safe:* one volatile field.
public final class SnapshotHolder {

    private volatile ConfigurationSnapshot current = ConfigurationSnapshot.EMPTY;
    private final CopyOnWriteArrayList<Consumer<ConfigurationSnapshot>> subscribers = new CopyOnWriteArrayList<>();

    public ConfigurationSnapshot current() {
        return current;
    }

    /// Replaces the snapshot by the result of `change`, then calls the subscribers. One call at a time.
    public synchronized void publish(UnaryOperator<ConfigurationSnapshot> change) {
        var next = change.apply(current);
        if (next.version() <= current.version()) {
            throw new IllegalArgumentException(
                    "version: " + next.version() + " (expected: above " + current.version() + ")");
        }
        current = next;
        subscribers.forEach(subscriber -> subscriber.accept(next));
    }

    /// Calls `subscriber` with each new snapshot from now on, on the publishing thread; it must not block.
    public void onPublished(Consumer<ConfigurationSnapshot> subscriber) {
        subscribers.add(subscriber);
    }
}
