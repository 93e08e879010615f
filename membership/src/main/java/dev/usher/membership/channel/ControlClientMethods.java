package dev.usher.membership.channel;

import com.google.protobuf.Message;
import dev.usher.membership.protocol.proto.EnrolReply;
import dev.usher.membership.protocol.proto.EnrolRequest;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/// Client side definitions of the methods of the gRPC service `usher.Control`, and how their calls end.
final class ControlClientMethods {

    private static final ServiceName CONTROL = ServiceName.create("usher", "Control");

    static final ServiceMethod<EnrolReply, EnrolRequest> ENROL = method("Enrol", EnrolReply.getDefaultInstance());

    static final ServiceMethod<FromGateway, FromSidecar> CONNECT = method("Connect", FromGateway.getDefaultInstance());

    private ControlClientMethods() {}

    private static <R extends Message, Q extends Message> ServiceMethod<R, Q> method(String name, R reply) {
        return ServiceMethod.client(CONTROL, name, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(reply));
    }

    /// The status message of `response`, or empty if it has none.
    ///
    /// The library's `statusMessage()` reads only the headers, which have it if a call is rejected at once.
    /// If a call ends later, the trailers have it.
    static String statusMessage(GrpcClientResponse<?, ?> response) {
        var fromHeaders = response.statusMessage();
        if (fromHeaders != null) {
            return fromHeaders;
        }
        var fromTrailers = response.trailers().get("grpc-message");
        return fromTrailers == null ? "" : decoded(fromTrailers);
    }

    /// Decodes the percent-encoding of a gRPC status message. Text with wrong encoding is returned unchanged.
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return text;
        }
    }
}
