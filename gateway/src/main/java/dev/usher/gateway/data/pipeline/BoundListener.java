package dev.usher.gateway.data.pipeline;

/// A listener whose sockets are bound.
///
/// @param stopListening accepts nothing more, and waits until that is so; what was accepted goes on
public record BoundListener(int port, Runnable stopListening) {}
