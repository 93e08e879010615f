package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import java.time.Duration;

/// When a gateway counts as overloaded, and refuses a part of what its heaviest clients send.
///
/// @param eventLoopLag how late an event loop must be, several times in a row; zero for never
/// @param heapPercent how full the heap must be after a garbage collection; 0 for never
public record LoadSheddingSettings(Duration eventLoopLag, int heapPercent) {
    public static final LoadSheddingSettings DEFAULT = new LoadSheddingSettings(Duration.ofMillis(500), 90);

    static LoadSheddingSettings read(ConfigSection section) {
        var settings = new LoadSheddingSettings(
                section.duration("event_loop_lag", DEFAULT.eventLoopLag, Duration.ZERO, Duration.ofSeconds(10)),
                section.integer("heap_percent", DEFAULT.heapPercent, 0, 99));
        section.rejectUnknownKeys();
        return settings;
    }
}
