package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.integer;

import dev.usher.foundation.setting.Section;
import java.time.Duration;

/// When a gateway counts as overloaded, and refuses a part of what its heaviest clients send.
public record LoadSheddingSettings(Duration eventLoopLag, int heapPercent) {
    static final Section<LoadSheddingSettings> KEYS = Section.of(
            LoadSheddingSettings.class,
            duration("event_loop_lag", "500ms", "0s", "10s")
                    .doc("The gateway is overloaded when an event loop is this late three times in a row, and has"
                            + " used a processor for a quarter of this time before each. `0s` switches this check"
                            + " off."),
            integer("heap_percent", 90, 0, 99)
                    .doc("The gateway is overloaded when this percentage of the heap stays in use after a full"
                            + " garbage collection. `0` switches this check off."));

    public static final LoadSheddingSettings DEFAULT = KEYS.defaults();
}
