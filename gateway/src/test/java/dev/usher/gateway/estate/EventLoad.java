package dev.usher.gateway.estate;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/// Sends events from many Agents at once, each on its own connection. *Thread-safe.*
final class EventLoad implements AutoCloseable {

    private static final int STOP_LIMIT_SECONDS = 30;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, LongAdder> answeredByDirector = new ConcurrentHashMap<>();
    private final List<NumberedEventSender> senders;
    private final List<Future<List<SentEvent>>> running;
    private final Ticker ticker = Ticker.system();
    private final long startNanos = ticker.nanos();
    private final long startMillis = ticker.epochMillis();
    private volatile boolean stopped;

    private EventLoad(int count, NumberedEventSender.Destination destination) {
        senders = IntStream.rangeClosed(1, count)
                .mapToObj(number -> new NumberedEventSender(number, destination, this::count))
                .toList();
        running = senders.stream()
                .map(sender -> threads.submit(() -> sender.run(() -> !stopped)))
                .toList();
    }

    static EventLoad start(int agents, NumberedEventSender.Destination destination) {
        return new EventLoad(agents, destination);
    }

    private void count(SentEvent sent) {
        var director = sent.director();
        if (sent.ok() && director != null) {
            answeredByDirector.computeIfAbsent(director, _ -> new LongAdder()).increment();
        }
    }

    /// Number of events that `director` has answered so far.
    long answeredBy(String director) {
        var count = answeredByDirector.get(director);
        return count == null ? 0 : count.sum();
    }

    long startMillis() {
        return startMillis;
    }

    Duration elapsed() {
        return Duration.ofNanos(ticker.nanos() - startNanos);
    }

    /// Stops after the events in flight and returns all events.
    List<SentEvent> stop() {
        stopped = true;
        try {
            var all = new ArrayList<SentEvent>();
            for (var result : running) {
                all.addAll(result.get(STOP_LIMIT_SECONDS, TimeUnit.SECONDS));
            }
            return all;
        } catch (Exception e) {
            throw new AssertionError("an Agent did not stop", e);
        }
    }

    int connectionCount() {
        return senders.stream().mapToInt(NumberedEventSender::connectionCount).sum();
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdownNow();
    }
}
