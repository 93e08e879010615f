package dev.usher.gateway.testkit;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.data.observability.AccessLog;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Access log that keeps its entries in memory. *Thread-safe.*
final class InMemoryAccessLog implements AccessLog {

    private final Queue<AccessLogEntry> entries = new ConcurrentLinkedQueue<>();

    @Override
    public void write(AccessLogEntry entry) {
        entries.add(entry);
    }

    List<AccessLogEntry> entries() {
        return List.copyOf(entries);
    }
}
