package dev.usher.gateway.data.delivery.tcp;

/// What a [CloseMachine] wants done.
sealed interface CloseAction {
    record Open(EmptyConnection empty) implements CloseAction {}

    record EndOutput(EmptyConnection empty) implements CloseAction {}

    record Close(EmptyConnection empty) implements CloseAction {}

    record CloseAll() implements CloseAction {}

    record Eject(String reason) implements CloseAction {}

    /// The port is closed, which is a matter for the health checks.
    record Stop() implements CloseAction {}
}
