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

    /// Plans a further offer if the head of `response` says that the Director has no room, and returns whether one
    /// is planned. See [#plan] for the times.
    boolean tryPlan(HttpHead request, HttpHead response, Duration timeout, long passedNanos, long epochMillis) {
        var grpcStatus = request.isGrpc ? GrpcFields.status(response) : null;
        if (reportsNoRoom(response, grpcStatus)) {
            int field = response.indexOf("retry-after", 0);
            long askedMillis = Math.max(
                    field < 0 ? -1 : RetryAfter.millis(response.value(field), epochMillis),
                    grpcStatus == null ? -1 : GrpcFields.waitMillis(response.text(0, response.length)));
            plan(request, timeout, passedNanos, askedMillis);
        }
        return isPlanned();
    }

    /// Whether a response says that the Director has no room, which a limit of a gateway behind this one does not.
    public static boolean reportsNoRoom(HttpHead response, @Nullable Integer grpcStatus) {
        return ExchangeOutcome.ofAnswer(response.status, grpcStatus, false).reportsNoRoom()
                && !ProxyStatusField.reportsLimit(response);
    }

    /// Plans a further offer after a refusal, if one is left that can obey the Director's time to wait and still
    /// start in time.
    ///
    /// @param request the sender's request, whose deadline also applies to its parts
    /// @param timeout the listener's timeout for a response
    /// @param passedNanos the time since the sender's request began
    /// @param askedMillis the Director's time to wait; negative if it names none
    public void plan(HttpHead request, Duration timeout, long passedNanos, long askedMillis) {
        var planned = pauses.apply(count);
        if (planned == null) {
            return;
        }
        var next = Duration.ofMillis(Math.max(askedMillis, planned.toMillis()));
        // A tenth of the sender's deadline is left for the answer.
        long deadlineNanos = Math.min(GrpcFields.timeoutNanos(request), timeout.toNanos());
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
