package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlStorePollTest {

    @TempDir
    private Path folder = Path.of("");

    /// Without the poll a gateway would miss the changes of others, such as revoked tokens.
    @Test
    void pollingContinuesAfterAnyException() {
        var fails = new AtomicBoolean();
        var failures = new AtomicInteger();
        try (var store = SqlStore.open(database(fails, failures), Ticker.system())) {
            assertThat(store.availability().reachable()).isTrue();

            fails.set(true);
            ConnectionFaults.await("several polls failed", () -> failures.get() > 1);
            fails.set(false);

            ConnectionFaults.await(
                    "the store is reachable again", () -> store.availability().reachable());
        }
    }

    @Test
    void otherListenersAreNotifiedWhenOneFails() {
        var notifications = new AtomicInteger();
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system())) {
            store.addChangeListener((_, _) -> {
                throw new IllegalStateException("for the test");
            });
            store.addChangeListener((_, _) -> notifications.incrementAndGet());

            store.change(changes -> {
                        changes.put(SampleRows.director("a"));
                        changes.logActivity(SampleRows.created("a"));
                        return 0;
                    })
                    .join();

            ConnectionFaults.await("the other listener is notified", () -> notifications.get() == 1);
        }
    }

    /// A SQLite database that throws an unexpected exception from `begin` while `fails` is set.
    private SqlDatabase database(AtomicBoolean fails, AtomicInteger failures) {
        var real = new SqliteDatabase(folder.resolve("usher.db"));
        return (SqlDatabase) Proxy.newProxyInstance(
                SqlDatabase.class.getClassLoader(), new Class<?>[] {SqlDatabase.class}, (_, method, arguments) -> {
                    if (fails.get() && method.getName().equals("begin")) {
                        failures.incrementAndGet();
                        throw new IllegalStateException("for the test");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException problem) {
                        throw problem.getCause();
                    }
                });
    }
}
