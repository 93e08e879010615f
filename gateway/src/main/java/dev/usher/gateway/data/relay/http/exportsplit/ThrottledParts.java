package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.RejectionCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The throttled parts of one export, which wait to be offered to their Directors again. If the sender repeated the
/// export instead, it might do so at another gateway, and the other Directors would count delta metrics twice.
/// *Confined to one event loop.*
final class ThrottledParts {
    private static final int OFFERS_MAX = 3;

    /// The latest time after the start of an export for which a throttled part is scheduled again. It is half
    /// of the 10 s after which exporters give up, since an export by HTTP does not state its deadline.
    private static final long WAIT_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// The first wait for a Director that names no time, such as a Collector's memory limiter. Each further wait is
    /// twice as long.
    private static final long BACKOFF_NANOS = Duration.ofMillis(500).toNanos();

    private record Waiting(PartRequest request, long dueNanos) {}

    private final List<Waiting> waiting = new ArrayList<>(0);

    /// Keeps a request that has ended, and returns true, if it was throttled, has offers left and can be
    /// offered again in time. A request that the gateway did not send because of overload counts as throttled
    /// too.
    ///
    /// @param exportStartNanos when the sender began the export
    /// @param deadlineNanos how long the export may take from its start. The last fifth of that time is left
    ///     for the answer.
    boolean tryAdd(PartRequest request, long exportStartNanos, LongSupplier deadlineNanos) {
        var part = request.exchange();
        var answer = request.answer();
        boolean throttled = answer == null
                ? part.summary().cause() == RejectionCause.OVERLOADED && !request.wasSent()
                : answer.meaning() == DirectorAnswer.Meaning.THROTTLED;
        if (!throttled || request.offers >= OFFERS_MAX) {
            return false;
        }
        long askedMillis = answer == null ? -1 : answer.waitMillis(part.epochMillis());
        long waitNanos = askedMillis < 0 ? BACKOFF_NANOS << request.offers : TimeUnit.MILLISECONDS.toNanos(askedMillis);
        long leftNanos =
                Math.min(WAIT_NANOS_MAX, deadlineNanos.getAsLong() / 5 * 4) - (part.eventNanos() - exportStartNanos);
        return waitNanos <= leftNanos && waiting.add(new Waiting(request, part.eventNanos() + waitNanos));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean hasDue(long nowNanos) {
        return !waiting.isEmpty() && waiting.stream().anyMatch(each -> nowNanos - each.dueNanos >= 0);
    }

    List<PartRequest> takeDue(long nowNanos) {
        return take(each -> nowNanos - each.dueNanos >= 0);
    }

    List<PartRequest> takeAll() {
        return take(_ -> true);
    }

    private List<PartRequest> take(Predicate<Waiting> chosen) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        var taken = waiting.stream().filter(chosen).map(Waiting::request).toList();
        waiting.removeIf(chosen);
        return taken;
    }
}
