package dev.usher.membership.channel;

import dev.usher.membership.protocol.proto.EnrolReply;
import dev.usher.membership.protocol.proto.EnrolRequest;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;

/// Client side definitions of the methods of the gRPC service `usher.Control`.
final class ControlClientMethods {

    private static final ServiceName CONTROL = ServiceName.create("usher", "Control");

    static final ServiceMethod<EnrolReply, EnrolRequest> ENROL = ServiceMethod.client(
            CONTROL,
            "Enrol",
            GrpcMessageEncoder.encoder(),
            GrpcMessageDecoder.decoder(EnrolReply.getDefaultInstance()));

    static final ServiceMethod<FromGateway, FromSidecar> CONNECT = stream("Connect");

    /// The control stream of gateways of release d903f89.
    static final ServiceMethod<FromGateway, FromSidecar> ATTEND = stream("Attend");

    private ControlClientMethods() {}

    private static ServiceMethod<FromGateway, FromSidecar> stream(String name) {
        return ServiceMethod.client(
                CONTROL,
                name,
                GrpcMessageEncoder.encoder(),
                GrpcMessageDecoder.decoder(FromGateway.getDefaultInstance()));
    }
}
