package dev.usher.gateway.data.delivery.tcp;

import dev.usher.gateway.data.director.CloseJudge;

/// What a [CloseMachine] is told.
sealed interface CloseEvent {
    record Started() implements CloseEvent {}

    record Stopped() implements CloseEvent {}

    /// @param hasAlternative whether messages can go to a spool, or to a Director that answers
    record Tick(CloseMachine.Policy policy, boolean hasAlternative) implements CloseEvent {}

    record Connected(EmptyConnection empty) implements CloseEvent {}

    /// The endpoint has closed, reset or refused an empty connection.
    record Ended(EmptyConnection empty, boolean reset) implements CloseEvent {}

    /// A connection with messages is still open.
    record Open(CloseJudge.Connection connection) implements CloseEvent {}

    /// The gateway would like to end the output of a connection with messages.
    record Due(CloseJudge.Connection connection) implements CloseEvent {}
}
