package dev.usher.gateway.data.delivery.tcp;

/// What a [CloseMachine] knows of whether its endpoint serves several connections at a time.
enum Concurrency {
    UNKNOWN,
    /// A question before the first monitor was answered.
    ALIVE,
    /// The question after that monitor was not answered, so the gateway has ended the monitor.
    TESTING,
    SERIAL,
    CONCURRENT
}
