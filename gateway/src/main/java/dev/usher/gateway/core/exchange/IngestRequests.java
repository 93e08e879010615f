package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Recognises the requests of an [IngestProtocol], without allocating. *Stateless.*
public final class IngestRequests {
    private IngestRequests() {}

    /// Whether `request` is a request of one of `protocols`, and no server would take it for another request. A
    /// gRPC call matches only a gRPC protocol, as it takes another way to the Director than other requests.
    ///
    /// @param prefix a prefix that may come before a protocol's path; null for none
    public static boolean matches(RoutableRequest request, List<IngestProtocol> protocols, @Nullable String prefix) {
        for (int i = 0; i < protocols.size(); i++) {
            var protocol = protocols.get(i);
            if (protocol.isGrpc() == request.isGrpc() && hasMethodAndPathOf(request, protocol, prefix)) {
                return !request.hasDataDespiteMethod() && !request.overridesMethodOrPath();
            }
        }
        return false;
    }

    /// Whether the method and the path of `request` match one of the endpoints of `protocol`. Nothing else in
    /// the request is checked.
    public static boolean hasMethodAndPathOf(
            RoutableRequest request, IngestProtocol protocol, @Nullable String prefix) {
        var endpoints = protocol.endpoints();
        for (int i = 0; i < endpoints.size(); i++) {
            var endpoint = endpoints.get(i);
            if (request.pathIs(endpoint, prefix) && hasMethod(request, endpoint.methods())) {
                return true;
            }
        }
        return false;
    }

    /// Returns the cause for a request that is refused only because it belongs to no ingest protocol that may pass.
    /// A POST or PUT may carry data for an unknown path, which its sender must keep. A gRPC call needs
    /// UNIMPLEMENTED, so that its exporter turns to another protocol.
    public static RejectionCause refusalOf(RoutableRequest request) {
        return !request.isGrpc() && (request.methodIs("POST") || request.methodIs("PUT"))
                ? RejectionCause.NOT_INGEST
                : RejectionCause.NO_ROUTE;
    }

    private static boolean hasMethod(RoutableRequest request, List<String> methods) {
        for (int i = 0; i < methods.size(); i++) {
            if (request.methodIs(methods.get(i))) {
                return true;
            }
        }
        return false;
    }
}
