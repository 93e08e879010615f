package dev.usher.foundation.log;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Sends all output of the tests to the file of `-Dtests.log`, and prints only progress and failures. Classes run side
/// by side and log on threads of their own, so Maven's file for each class would get the wrong lines.
/// JUnit finds this extension by itself.
public final class TestRunLog implements BeforeEachCallback, AfterAllCallback, TestWatcher {
    private static final int CLASSES_PER_LINE = 10;
    private static final String FILE = System.getProperty("tests.log", "");
    private static final boolean ENABLED = Boolean.getBoolean("tests.quiet");
    private static final PrintStream CONSOLE = System.out;

    private final AtomicInteger classes = new AtomicInteger();
    private final AtomicInteger passed = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    static {
        if (ENABLED) {
            try {
                Files.createDirectories(Path.of(FILE).getParent());
                System.setOut(new PrintStream(Files.newOutputStream(Path.of(FILE)), true, StandardCharsets.UTF_8));
                System.setErr(System.out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (ENABLED) {
            System.out.println("BEGINS " + nameOf(context));
        }
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        passed.incrementAndGet();
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        failed.incrementAndGet();
        if (ENABLED) {
            System.out.println("FAILED " + nameOf(context));
            CONSOLE.println("FAILED " + nameOf(context) + "; its log is in " + FILE);
            cause.printStackTrace(CONSOLE);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException().ifPresent(cause -> testFailed(context, cause));
        context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).getOrComputeIfAbsent(TestRunLog.class, _ ->
                (AutoCloseable) this::printResult);
        int count = classes.incrementAndGet();
        if (ENABLED && count % CLASSES_PER_LINE == 0) {
            CONSOLE.println(
                    count + " classes have run, and " + passed + " tests have passed; last: " + nameOf(context));
        }
    }

    private void printResult() {
        if (ENABLED) {
            CONSOLE.println(passed + " tests have passed, and " + failed + " have failed; the log is in " + FILE);
        }
    }

    private static String nameOf(ExtensionContext context) {
        return context.getRequiredTestClass().getSimpleName()
                + context.getTestMethod().map(method -> "#" + method.getName()).orElse("");
    }
}
