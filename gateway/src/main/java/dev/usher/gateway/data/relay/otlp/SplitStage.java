package dev.usher.gateway.data.relay.otlp;

/// A piece of a split's work that can pause and go on.
interface SplitStage {
    /// Works until the stage is done, and then returns true, or until the budget is spent. A call with any budget left
    /// makes progress.
    boolean advance(StepBudget budget) throws ExportRefused;

    /// Frees what the stage holds apart from its [HeldMemory]. It may be called more than once.
    default void close() {}
}
