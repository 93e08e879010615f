package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.ProxyStatusField;
import dev.usher.gateway.data.relay.http.message.RetryAfter;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Decides whether and when a light tenant's request, or a part of its export, is offered again after a Director
/// has refused it, and discards the body of a whole request's refusal. *Confined to one event loop.*
public final class FurtherOffers implements BodySink {
    /// The latest start of an offer after the request's own. A Collector's exporter gives up after 5 s.
    private static final long LATEST_NANOS = Duration.ofMillis(4500).toNanos();

    private final IntFunction<@Nullable Duration> pauses;
    private final Runnable onRefused;
    private int count;

    /// The pause before the next offer, from a refusal until that offer is scheduled; otherwise null.
    private @Nullable Duration pause;

    /// Creates the offers of one request.
    ///
    /// @param pauses gives the next pause for the number of further offers so far, or null if none may follow
    /// @param onRefused called for each refusal after which the request is offered again
    public FurtherOffers(IntFunction<@Nullable Duration> pauses, Runnable onRefused) {
        this.pauses = pauses;
        this.onRefused = onRefused;
    }

    /// Whether a refusal was kept from the sender.
    public boolean any() {
        return count > 0;
    }

    /// Returns offers by the same rule for one part of the request, which has had none yet.
    public FurtherOffers forPart() {
        return new FurtherOffers(pauses, onRefused);
    }

    /// Whether the present attempt was refused, and a further offer follows it.
    public boolean isPlanned() {
        return pause != null;
    }

    /// Returns the pause before the planned offer, which the caller must schedule; null if none is planned.
    public @Nullable Duration takePause() {
        var planned = pause;
        pause = null;
        return planned;
    }

    /// Returns true if `response` is to be discarded because a further offer follows. The balancer, the breaker and
    /// the fallback then learn of the refusal. A split export has no slot, and its parts keep no copy of their
    /// bodies. Whoever sends the parts offers each again by itself, because the others can have arrived.
    boolean tryDiscard(HttpExchange exchange, HttpHead response) {
        if (exchange.slot() == null || !exchange.request.isWhole()) {
            return false;
        }
        var grpcStatus = exchange.requestHead().isGrpc ? GrpcFields.status(response) : null;
        if (!reportsNoRoom(response, grpcStatus)) {
            return false;
        }
        int field = response.indexOf("retry-after", 0);
        plan(
                exchange,
                Math.max(
                        field < 0 ? -1 : RetryAfter.millis(response.value(field), exchange.epochMillis()),
                        grpcStatus == null ? -1 : GrpcFields.waitMillis(response.text(0, response.length))));
        if (!isPlanned()) {
            return false;
        }
        exchange.summary().setRefusal(response);
        exchange.recordAnswer();
        if (exchange.outcome != null) {
            exchange.outcome.onAnswered();
        }
        exchange.summary().clearRefusal();
        return true;
    }

    /// If a refusal was being discarded, releases its Director, schedules the next offer and returns true.
    boolean tryOfferAgain(HttpExchange exchange, boolean reusable) {
        var planned = takePause();
        if (planned == null) {
            return false;
        }
        exchange.releaseRefusingDirector(reusable);
        exchange.triedDirectors().clearIndexes();
        exchange.stages().dispatcher().connectUpstreamAfter(planned, exchange);
        return true;
    }

    /// Whether a response says that the Director has no room, which a limit of a gateway behind this one does not.
    public static boolean reportsNoRoom(HttpHead response, @Nullable Integer grpcStatus) {
        return ExchangeOutcome.ofAnswer(response.status, grpcStatus, false).reportsNoRoom()
                && !ProxyStatusField.reportsLimit(response);
    }

    /// Plans a further offer after a refusal, if one is left that can obey the Director's time to wait and still
    /// start in time.
    ///
    /// @param exchange the sender's exchange, whose deadline also applies to its parts
    /// @param askedMillis the Director's time to wait; negative if it names none
    public void plan(HttpExchange exchange, long askedMillis) {
        var request = exchange.requestHead();
        var planned = pauses.apply(count);
        if (planned == null) {
            return;
        }
        var next = Duration.ofMillis(Math.max(askedMillis, planned.toMillis()));
        // A tenth of the sender's deadline is left for the answer.
        long deadlineNanos = Math.min(
                GrpcFields.timeoutNanos(request), exchange.responseTimeout().toNanos());
        long passedNanos = exchange.eventNanos() - exchange.summary().startedNanos();
        if (next.compareTo(Duration.ofNanos(Math.min(LATEST_NANOS, deadlineNanos / 10 * 9) - passedNanos)) <= 0) {
            pause = next;
            count++;
            onRefused.run();
        }
    }

    @Override
    public void write(ByteBuf in, int bytes) {
        in.skipBytes(bytes);
    }

    @Override
    public void end(byte[] trailer) {}
}
