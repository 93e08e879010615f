package dev.usher.gateway.testkit;

import dev.usher.foundation.time.FreePorts;

/// Reserves ports for processes whose port must be known before they start, or stay the same after a restart.
/// [FreePorts] holds them until this JVM ends.
public final class LocalPorts {

    public int findFree() {
        return findConsecutive(1);
    }

    /// The first of `count` consecutive free ports.
    public int findConsecutive(int count) {
        return FreePorts.reserveConsecutive(count);
    }
}
