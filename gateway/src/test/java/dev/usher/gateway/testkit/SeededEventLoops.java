package dev.usher.gateway.testkit;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Gives the gateways of each test class a number of event loops that follows from `-Dtests.seed`, or is
/// `-Dtests.loops`. JUnit finds this extension by itself, and it adds both values to each failure.
public final class SeededEventLoops implements BeforeAllCallback, TestWatcher {
    private static final List<Integer> COUNTS = List.of(1, 2, 3, 6);
    private static final String SEED =
            System.getProperty("tests.seed", Integer.toHexString(new SplittableRandom().nextInt()));
    private static final ThreadLocal<String> TEST_CLASS = new InheritableThreadLocal<>();

    /// For a test that names no number.
    public static int count() {
        var random = new SplittableRandom((SEED + TEST_CLASS.get()).hashCode());
        return Integer.getInteger("tests.loops", COUNTS.get(random.nextInt(COUNTS.size())));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        TEST_CLASS.set(context.getRequiredTestClass().getNestHost().getSimpleName());
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        if (context.getRequiredTestClass().getNestHost().getSimpleName().endsWith("IT")) {
            var note = new AssertionError("to repeat it: -Dtests.seed=" + SEED + " -Dtests.loops=" + count());
            note.setStackTrace(new StackTraceElement[0]);
            cause.addSuppressed(note);
        }
    }
}
