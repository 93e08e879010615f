package dev.usher.gateway.data.state;

/// The place that an exchange takes in a Director's in-flight count, from [#acquire] until its release.
/// *Confined to one event loop.*
public final class InFlightSlot {

    private final EndpointHealth endpoint;
    private boolean held = true;

    private InFlightSlot(EndpointHealth endpoint) {
        this.endpoint = endpoint;
    }

    /// Adds one to the in-flight counts of the endpoint and its Director.
    public static InFlightSlot acquire(EndpointHealth endpoint) {
        endpoint.director().inFlight.incrementAndGet();
        endpoint.inFlight.incrementAndGet();
        return new InFlightSlot(endpoint);
    }

    public DirectorRuntimeState director() {
        return endpoint.director();
    }

    public EndpointHealth endpoint() {
        return endpoint;
    }

    /// Subtracts one from the count; only the first call has an effect.
    ///
    /// @param failed whether the Director failed the exchange
    public void release(boolean failed) {
        if (held) {
            held = false;
            endpoint.inFlight.decrementAndGet();
            director().inFlight.decrementAndGet();
            (failed ? director().failures : director().successes).increment();
        }
    }
}
