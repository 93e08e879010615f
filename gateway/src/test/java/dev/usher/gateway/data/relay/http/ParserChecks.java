package dev.usher.gateway.data.relay.http;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Assertions for fuzz targets, which make millions of them: AssertJ would take most of their time.
public final class ParserChecks {

    private ParserChecks() {}

    public static void requireEqual(String what, @Nullable Object actual, @Nullable Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new AssertionError(what + ": " + actual + " (expected: " + expected + ")");
        }
    }

    public static void requireAtMost(String what, long actual, long limit) {
        if (actual > limit) {
            throw new AssertionError(what + ": " + actual + " (expected: at most " + limit + ")");
        }
    }
}
