package dev.usher.gateway.data.count;

import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import org.jspecify.annotations.Nullable;

/// The place that an exchange takes in a Director's in-flight count, from [#acquire] until its release.
/// *Confined to one event loop.*
public final class InFlightSlot {

    private final EndpointHealth endpoint;
    private boolean held = true;
    private boolean atEndpoint = true;
    private boolean idle;
    private boolean waiting;
    private boolean counted = true;
    private @Nullable Long drainStartNanos;
    private long sentBytes;
    private long receivedBytes;

    private InFlightSlot(EndpointHealth endpoint) {
        this.endpoint = endpoint;
    }

    /// Adds one to the in-flight counts of the endpoint and its Director.
    public static InFlightSlot acquire(EndpointHealth endpoint) {
        endpoint.director().countBegun();
        endpoint.countRequest();
        endpoint.countInFlight(1);
        return new InFlightSlot(endpoint);
    }

    /// The same for an exchange of the gateway's own that carries messages.
    public static InFlightSlot acquireCarrier(EndpointHealth endpoint) {
        endpoint.director().countCarrier();
        return acquire(endpoint);
    }

    /// The same for a syslog connection or a UDP session. These are balanced by their number, and are no load.
    public static InFlightSlot acquireIdle(EndpointHealth endpoint) {
        var slot = acquireCarrier(endpoint);
        slot.setIdle(true);
        return slot;
    }

    /// For messages whose requests have slots of their own. Only drains wait for it.
    public static InFlightSlot acquireUncounted(EndpointHealth endpoint) {
        endpoint.director().countAwaited(1);
        var slot = new InFlightSlot(endpoint);
        slot.atEndpoint = false;
        slot.counted = false;
        return slot;
    }

    /// An idle exchange is no load for the balancer, but drains wait for it.
    public void setIdle(boolean nowIdle) {
        if (atEndpoint && idle != nowIdle) {
            idle = nowIdle;
            endpoint.countIdle(nowIdle ? 1 : -1);
        }
    }

    /// To be called periodically with the bytes so far. The exchange is idle while none pass and it does not wait for
    /// the Director.
    public void recordProgress(long sent, long received, boolean waitsForDirector) {
        if (received > receivedBytes) {
            director().recordTrafficAnswered();
        }
        setIdle(!waitsForDirector && sent == sentBytes && received == receivedBytes);
        sentBytes = sent;
        receivedBytes = received;
    }

    /// Sets whether the Director keeps the exchange waiting for an answer, which rollouts judge it by.
    public void setWaiting(boolean nowWaiting) {
        if (held && counted && waiting != nowWaiting) {
            waiting = nowWaiting;
            endpoint.countWaiting(nowWaiting ? 1 : -1);
        }
    }

    /// Notes whether the exchange should leave its endpoint.
    public void setDraining(boolean draining, long nowNanos) {
        if (!draining) {
            drainStartNanos = null;
        } else if (drainStartNanos == null) {
            drainStartNanos = nowNanos;
        }
    }

    /// For how long it should have left; -1 if it may stay.
    public long drainedNanos(long nowNanos) {
        return drainStartNanos == null ? -1 : nowNanos - drainStartNanos;
    }

    public DirectorRuntimeState director() {
        return endpoint.director();
    }

    public EndpointHealth endpoint() {
        return endpoint;
    }

    /// From now on only drains wait for it: its connection has ended, so the balancer no longer counts it.
    public void leaveEndpoint() {
        if (atEndpoint) {
            setIdle(false);
            atEndpoint = false;
            endpoint.countInFlight(-1);
        }
    }

    /// Subtracts one from the count; only the first call has an effect.
    ///
    /// @param failed whether the Director failed the exchange
    public void release(boolean failed) {
        end(failed, failed, false);
    }

    /// The same for an answer, which can fail a request although the Director is not `atFault`, and the reverse.
    public void release(boolean failed, boolean atFault) {
        end(failed, atFault, true);
    }

    private void end(boolean failed, boolean atFault, boolean isAnswer) {
        if (held) {
            // A port that opens late fails connections, which is judged by itself.
            if (atFault && (waiting || isAnswer)) {
                endpoint.countFault(waiting);
            }
            setWaiting(false);
            leaveEndpoint();
            held = false;
            if (counted) {
                director().countEnded(failed, atFault);
            } else {
                director().countAwaited(-1);
            }
        }
    }
}
