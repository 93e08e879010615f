package dev.usher.gateway.data.relay.exportsplit;

/// The memory that splits may use. A split asks before every larger allocation, on the heap or outside it.
public interface MemoryAllowance {
    /// Takes `bytes` from the allowance and returns true, or takes nothing and returns false.
    boolean tryTake(int bytes);

    /// Does the same as [#tryTake(int)], but only if `freeBytesMin` of [#bytesMax] stay free.
    default boolean tryTake(int bytes, long freeBytesMin) {
        return tryTake(bytes);
    }

    /// Sets `bytes` aside for the next calls of `tryTake`, including what is set aside already, or returns false if
    /// they are not free. By default nothing is set aside.
    default boolean tryReserve(int bytes) {
        return true;
    }

    void release(int bytes);

    /// Returns the most bytes that can be taken while nobody else holds any, or `Long.MAX_VALUE` if the
    /// allowance states no such limit.
    default long bytesMax() {
        return Long.MAX_VALUE;
    }

    /// Whether so much is taken that a large export might not fit. The default is always false.
    default boolean isShort() {
        return false;
    }

    /// Returns the allowance for the memory that a library keeps on the heap, which by default is this
    /// allowance.
    default MemoryAllowance heap() {
        return this;
    }
}
