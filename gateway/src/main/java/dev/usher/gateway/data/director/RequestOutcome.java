package dev.usher.gateway.data.director;

/// What one request shows about the service that got it.
public enum RequestOutcome {
    /// The Director has served the request, or has found fault with it.
    ANSWERED,
    /// The Director is only busy.
    THROTTLED,
    FAILED
}
