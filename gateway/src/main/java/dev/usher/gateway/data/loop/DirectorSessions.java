package dev.usher.gateway.data.loop;

import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorPicker;
import dev.usher.gateway.data.loop.ClusterConnectionPools.ServicePools;
import dev.usher.gateway.data.loop.UpstreamPools.EndpointPools;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The ports of Directors at which one client connection has connections of its own. After Negotiate, NTLM and their
/// like, a Director takes every request on a connection for one of the client that has authenticated it.
/// The client learns only from the end of its own connection that it must authenticate again.
///
/// *Confined to one event loop.*
public final class DirectorSessions {

    /// No more than the current Directors have.
    private List<EndpointPools> ports = List.of();

    private final Runnable closeIdleClient;
    private @Nullable EndpointPools lastUsed;
    private boolean ending;
    private boolean closed;

    public DirectorSessions(Runnable closeIdleClient) {
        this.closeIdleClient = closeIdleClient;
    }

    /// Whether the client's connection ends with the current response. A `challenge` of a live session keeps it.
    public boolean closesClient(boolean challenge) {
        return ending && !(challenge && lastUsed != null && lastUsed.hasReserved(this));
    }

    /// Whether a session has a connection to its Director.
    public boolean anyOpen() {
        return ports.stream().anyMatch(port -> port.hasOpenSession(this));
    }

    void endAfterNextResponse() {
        ending = true;
    }

    void onSessionEnd() {
        ending = true;
        if (!closed) {
            closeIdleClient.run();
        }
    }

    /// The Director for the first attempt of a request, which may be the last one of its session.
    int directorFor(HttpHead request, ServicePools service, DirectorChoice choice) {
        long owners = directorsOf(service);
        if (Long.bitCount(owners) != 1) {
            return choice.picked();
        }
        int owner = Long.numberOfTrailingZeros(owners);
        if (service.poolsOf(owner).hasOpenSession(this)
                && DirectorPicker.tryPickForLastOfSession(choice, owner, request.hasAuthorization())) {
            endAfterNextResponse();
        }
        return choice.picked();
    }

    /// The Directors of `service` at which the client has a session, as a bit set of their indexes.
    long directorsOf(ServicePools service) {
        long directors = 0;
        for (int i = 0; !ports.isEmpty() && i < service.pools().length; i++) {
            var port = service.pools()[i];
            directors |= port != null && port.hasReserved(this) ? 1L << i : 0;
        }
        return directors;
    }

    /// Whether `request` begins or continues a session at `port`.
    boolean include(HttpHead request, EndpointPools port) {
        return request.authenticatesConnection() || (!ports.isEmpty() && port.hasReserved(this));
    }

    /// Ends the sessions at the other Directors of `service`, so that later requests have one way.
    void keepOnly(ServicePools service, int index) {
        for (long others = directorsOf(service); others != 0; others &= others - 1) {
            var port = service.poolsOf(Long.numberOfTrailingZeros(others));
            if (!port.equals(service.poolsOf(index))) {
                port.closeReserved(this);
            }
        }
    }

    UpstreamConnectionPool poolAt(EndpointPools port, boolean http2) {
        if (!port.hasReserved(this)) {
            ports = Stream.concat(ports.stream().filter(each -> each.hasReserved(this)), Stream.of(port))
                    .toList();
        }
        lastUsed = port;
        var pool = port.reserve(this, http2);
        if (closed) {
            port.closeReserved(this);
        }
        return pool;
    }

    /// Closes each connection after its exchanges, also one that an upload opens later.
    public void close() {
        closed = true;
        ports.forEach(port -> port.closeReserved(this));
    }
}
