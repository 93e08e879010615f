package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.created;
import static dev.usher.gateway.control.store.sql.SampleRows.director;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// A process that writes Directors until it is killed, and prints which were acknowledged.
public final class StoreWriterProcess {

    private static final int CONCURRENT_WRITES = 4;

    private StoreWriterProcess() {}

    /// @param arguments the database file, and the prefix of the Directors' names
    public static void main(String[] arguments) {
        var store = SqlStore.open(new DatabaseLocation.Sqlite(Path.of(arguments[0])), Ticker.system());
        for (int i = 0; ; i += CONCURRENT_WRITES) {
            int first = i;
            CompletableFuture.allOf(IntStream.range(0, CONCURRENT_WRITES)
                            .mapToObj(k -> write(store, arguments[1] + "-" + (first + k)))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
    }

    private static CompletableFuture<Integer> write(SqlStore store, String name) {
        return store.change(changes -> {
                    changes.put(director(name));
                    changes.logActivity(created(name));
                    return 0;
                })
                .whenComplete((_, problem) -> {
                    System.out.println(problem == null ? "wrote " + name : "did not write: " + problem);
                    System.out.flush();
                });
    }
}
