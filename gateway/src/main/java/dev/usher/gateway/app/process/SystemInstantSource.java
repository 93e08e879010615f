package dev.usher.gateway.app.process;

import dev.usher.foundation.time.Ticker;
import java.time.Instant;
import java.time.InstantSource;

/// The system clock as the JDK's `InstantSource`.
public final class SystemInstantSource {

    public static final InstantSource INSTANCE =
            () -> Instant.ofEpochMilli(Ticker.system().epochMillis());

    private SystemInstantSource() {}
}
