package dev.usher.gateway.control.api;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A condition that must hold before the gateway is ready.
///
/// @param name as `/readyz?verbose` shows it, such as `snapshot_published`
/// @param condition called on an event loop, so it must not block
/// @param liveness whether `/livez` needs it too, as a restart is the remedy
/// @param problem what `/readyz?verbose` says while it does not hold
public record ReadinessCondition(String name, BooleanSupplier condition, boolean liveness, Supplier<String> problem) {

    public ReadinessCondition(String name, BooleanSupplier condition, boolean liveness) {
        this(name, condition, liveness, () -> "not yet");
    }

    public ReadinessCondition(String name, BooleanSupplier condition) {
        this(name, condition, false);
    }
}
