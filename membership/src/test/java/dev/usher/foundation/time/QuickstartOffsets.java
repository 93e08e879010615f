package dev.usher.foundation.time;

import java.util.List;

/// Reserves the ports of `usher quickstart` for the tests of all modules. *Thread-safe.*
public final class QuickstartOffsets {

    /// The ports of a quickstart without `--port-offset`.
    public static final List<Integer> PORTS =
            List.of(5514, 5515, 5516, 5517, 8080, 8081, 8083, 8085, 8443, 8480, 8482, 9001, 9002, 9003, 9464);

    private QuickstartOffsets() {}

    /// Returns a value for `--port-offset` whose ports [FreePorts] holds.
    public static int reserve() {
        return FreePorts.reserveWithOffset(PORTS);
    }
}
