package dev.usher.foundation.probe;

/// A health check that repeats until it is closed.
public interface RepeatedCheck extends AutoCloseable {
    /// Runs the next check now.
    void checkNow();

    @Override
    void close();
}
