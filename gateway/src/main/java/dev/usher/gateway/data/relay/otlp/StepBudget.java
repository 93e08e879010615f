package dev.usher.gateway.data.relay.otlp;

/// The work that is left in one step of a split. Stages pay for bytes and fields, at prices that make a unit about a
/// nanosecond on a current server. *Confined to one event loop.*
final class StepBudget {
    private long units;

    StepBudget(int units) {
        this.units = units;
    }

    boolean isLeft() {
        return units > 0;
    }

    void spend(long spent) {
        units -= spent;
    }

    /// Pays for a copy, which may have to touch fresh memory.
    void spendOnCopy(int bytes) {
        units -= 16L + bytes;
    }

    /// How many items of a price the rest pays for: at least one, so that every step makes progress.
    int affordable(int price, int countMax) {
        return Math.clamp(units / price, 1, countMax);
    }
}
