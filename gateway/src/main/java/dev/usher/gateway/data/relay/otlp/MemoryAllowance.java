package dev.usher.gateway.data.relay.otlp;

/// The memory that splits may use. A split asks before every larger allocation, on the heap or outside it.
public interface MemoryAllowance {
    /// Takes the bytes, or takes nothing and returns false.
    boolean tryTake(int bytes);

    void release(int bytes);

    /// What can be taken while nobody else has any.
    default long bytesMax() {
        return Long.MAX_VALUE;
    }

    /// Whether so much is taken that a large export might not fit.
    default boolean isShort() {
        return false;
    }

    /// The allowance for what a library keeps on the heap.
    default MemoryAllowance heap() {
        return this;
    }
}
