package dev.usher.gateway.estate;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Posts about 50 requests a second without retries, until it is closed. *Thread-safe.*
final class SteadyPosts implements AutoCloseable {

    /// 0 stands for no response.
    final Set<Integer> statuses = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    SteadyPosts(int port) {
        Thread.ofPlatform()
                .daemon()
                .start(() -> Eventually.holds("the test ends", Duration.ofMinutes(5), () -> {
                    statuses.add(post(port));
                    return closed;
                }));
    }

    private static int post(int port) {
        try (var client = RawClient.connect(port)) {
            return client.post("/v1/logs", "x").status();
        } catch (IOException _) {
            return 0;
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
