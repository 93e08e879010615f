package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.core.status.ListenerDevices;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import java.util.List;
import java.util.function.Supplier;

/// Publishes the state of the store and of the Devices that are registered there. *Thread-safe.*
public record StoreMetrics(StoreCopyCache copies, Supplier<List<ListenerDevices>> accounts) implements MetricSource {

    @Override
    public void writeMetrics(MetricWriter out) {
        out.gauge("usher_store_reachable", "1 if the store answers and takes writes, else 0.")
                .add(copies.storeStatus().reachable() ? 1 : 0);
        out.gauge("usher_store_rows_not_understood", "Stored rows with values that this version cannot read.")
                .add(copies.rowProblems().size());
        var confirmed = copies.current();
        if (confirmed != null) {
            out.gauge("usher_store_copy_age_seconds", "Time since the rows in use were known to be those of the store.")
                    .add(copies.age(confirmed).toSeconds());
            DeviceGauges.write(confirmed.copy().devices(), accounts, out);
        }
    }
}
