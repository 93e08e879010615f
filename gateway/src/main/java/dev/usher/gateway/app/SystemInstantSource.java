package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import java.time.Instant;
import java.time.InstantSource;

/// The system clock as the JDK's `InstantSource`.
final class SystemInstantSource {

    static final InstantSource INSTANCE =
            () -> Instant.ofEpochMilli(Ticker.system().epochMillis());

    private SystemInstantSource() {}
}
