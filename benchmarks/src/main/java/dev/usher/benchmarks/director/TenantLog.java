package dev.usher.benchmarks.director;

import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Counts the requests and bytes that Directors have received from each tenant, whose name stands near the
/// start of each body. *Thread-safe:* synchronised.
public final class TenantLog {
    private static final Pattern TENANT = Pattern.compile("tenant=([a-z0-9-]+);");
    private static final int SEARCHED_BYTES = 120;
    private static final Entry EMPTY = new Entry(0, 0);

    private final Map<String, Entry> tenants = new HashMap<>();
    private long takenBytes;

    /// The counts of one tenant.
    ///
    /// @param taken the number of requests that were accepted
    /// @param received the number of all requests, including refused ones
    public record Entry(long taken, long received) {}

    /// Returns the tenant that `body` names, or an empty text if it names none.
    static String tenantOf(Buffer body) {
        var found = TENANT.matcher(body.getString(0, Math.min(body.length(), SEARCHED_BYTES), "ISO-8859-1"));
        return found.find() ? found.group(1) : "";
    }

    public synchronized void add(Buffer body, boolean taken) {
        var tenant = tenantOf(body);
        var before = of(tenant);
        tenants.put(tenant, new Entry(before.taken + (taken ? 1 : 0), before.received + 1));
        takenBytes += taken ? body.length() : 0;
    }

    public synchronized Entry of(String tenant) {
        return tenants.getOrDefault(tenant, EMPTY);
    }

    /// Returns the total size of the accepted bodies of all tenants.
    public synchronized long takenBytes() {
        return takenBytes;
    }
}
