package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Sends ten numbered texts a second, such as `name-7;`, and repeats none. *Thread-safe.*
final class SteadySender implements AutoCloseable {

    interface Transport {
        void send(String text) throws IOException;
    }

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger sent = new AtomicInteger();
    private final String name;
    private final Future<?> sending;

    SteadySender(String name, Transport transport) {
        this.name = name;
        sending = thread.scheduleWithFixedDelay(() -> sendNext(transport), 0, 100, TimeUnit.MILLISECONDS);
    }

    /// The numbers that these Directors have got.
    List<Integer> arrivedAt(List<FleetDirector> directors) {
        var text = Pattern.compile(name + "-(\\d+);");
        return directors.stream()
                .flatMap(FleetDirector::received)
                .flatMap(request -> text.matcher(request).results())
                .map(found -> Integer.parseInt(found.group(1)))
                .sorted()
                .toList();
    }

    /// Stops, and fails unless it has seen no error and each text has arrived once.
    void assertAllArriveAt(List<FleetDirector> directors) {
        close();
        if (sending.state() == Future.State.FAILED) {
            throw new AssertionError(name + " has seen an error", sending.exceptionNow());
        }
        Eventually.holds(
                "all of " + name + " arrive",
                ConsoleApi.TIMEOUT,
                () -> arrivedAt(directors).size() >= sent.get());
        assertThat(arrivedAt(directors))
                .isNotEmpty()
                .isEqualTo(IntStream.range(0, sent.get()).boxed().toList());
    }

    @Override
    public void close() {
        thread.close();
    }

    private void sendNext(Transport transport) {
        try {
            transport.send(name + "-" + sent.getAndIncrement() + ";");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
