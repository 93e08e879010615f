package dev.usher.gateway.control.reconcile;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.StoreUnavailableException.Reason;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// A store in a SQLite file whose transactions fail while a test makes it unavailable.
public final class InterruptibleStore {

    private static final Set<String> TRANSACTIONS = Set.of("read", "change", "writeInternalState");

    public final Store store;
    private volatile boolean available = true;

    public InterruptibleStore(Path file) {
        var real = SqlStore.open(new Sqlite(file), Ticker.system());
        store = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    if (!available && TRANSACTIONS.contains(method.getName())) {
                        return CompletableFuture.failedFuture(
                                new StoreUnavailableException(Reason.STORE_UNREACHABLE, "for the test"));
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException problem) {
                        throw problem.getCause();
                    }
                });
    }

    public void setAvailable(boolean available) {
        this.available = available;
    }
}
