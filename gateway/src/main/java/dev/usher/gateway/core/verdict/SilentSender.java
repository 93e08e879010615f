package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ListenerName;

/// An address that has sent steadily to a listener, and has stopped. *Immutable.*
public record SilentSender(String address, ListenerName listener, long lastSeenEpochMillis, long usualGapMillis) {}
