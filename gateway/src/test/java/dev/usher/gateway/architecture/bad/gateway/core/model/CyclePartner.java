package dev.usher.gateway.architecture.bad.gateway.core.model;

/// Forms a cycle with [CycleStart] inside their package, through a nested class.
public interface CyclePartner {
    record Nested(CycleStart start) {}
}
