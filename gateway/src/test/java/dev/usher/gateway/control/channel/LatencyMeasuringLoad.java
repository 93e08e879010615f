package dev.usher.gateway.control.channel;

import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/// Sends requests from four Agents, each one at a time, and measures their latencies.
final class LatencyMeasuringLoad implements AutoCloseable {

    private static final int AGENTS = 4;
    private static final long PAUSE_NANOS = 5_000_000;

    private final Ticker ticker = Ticker.system();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpRequest request;
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final StringBuilder report = new StringBuilder();

    LatencyMeasuringLoad(int port) {
        this.request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                .GET()
                .build();
    }

    /// Sends requests while `action` runs, and adds their latencies to the report under `name`.
    void during(String name, Runnable action) {
        var latencies = new CopyOnWriteArrayList<Long>();
        var agents = new ArrayList<Agent>();
        for (int i = 0; i < AGENTS; i++) {
            agents.add(new Agent(latencies));
        }
        try {
            action.run();
        } finally {
            agents.forEach(Agent::stop);
        }
        var sorted = latencies.stream().sorted().toList();
        report.append("%s: %d requests, p50 %d us, p99 %d us, max %d us; "
                .formatted(
                        name,
                        sorted.size(),
                        percentileMicros(sorted, 0.5),
                        percentileMicros(sorted, 0.99),
                        percentileMicros(sorted, 1)));
    }

    private static long percentileMicros(List<Long> sorted, double quantile) {
        return sorted.isEmpty() ? 0 : sorted.get((int) Math.min(sorted.size() - 1, sorted.size() * quantile)) / 1_000;
    }

    List<String> failures() {
        return failures;
    }

    private final class Agent {
        private final Thread thread;
        private volatile boolean stopped;

        Agent(List<Long> latencies) {
            this.thread = Thread.ofPlatform().daemon().start(() -> {
                while (!stopped) {
                    long start = ticker.nanos();
                    sendRequest();
                    latencies.add(ticker.nanos() - start);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            });
        }

        private void sendRequest() {
            try {
                var response = client.send(request, BodyHandlers.ofString());
                if (response.statusCode() != 200) {
                    failures.add(response.statusCode() + " " + response.body());
                }
            } catch (IOException e) {
                failures.add(e.toString());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        void stop() {
            stopped = true;
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return report.toString();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
