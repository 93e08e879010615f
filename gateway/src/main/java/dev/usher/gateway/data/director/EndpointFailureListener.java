package dev.usher.gateway.data.director;

/// Callbacks for endpoints that fail in live traffic. Called on event loops: must be quick.
public interface EndpointFailureListener {

    /// A request or a connection failed, and the endpoint is not ejected for it.
    void onFailure(EndpointHealth endpoint);

    void onEjected(EndpointHealth endpoint);
}
