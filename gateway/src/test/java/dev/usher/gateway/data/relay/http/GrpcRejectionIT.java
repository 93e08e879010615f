package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How gRPC clients learn that the gateway rejects a call.
@Timeout(20)
class GrpcRejectionIT {

    private static final String GRPC = "content-type: application/grpc";

    @Test
    void aCallWithoutTokenIsUnauthenticated() throws IOException {
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                        .token("agent", "secret", Long.MAX_VALUE)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC);

            var head = client.awaitFrame(Http2FrameTypes.HEADERS);
            assertThat(head.endsStream()).isTrue();
            assertThat(client.decode(head))
                    .containsEntry(":status", "200")
                    .containsEntry("content-type", "application/grpc")
                    .containsEntry("grpc-status", "16")
                    .doesNotContainKey("grpc-status-details-bin");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_MISSING);
            assertThat(gateway.logEntry(0).grpcStatus()).isEqualTo(16);
            assertThat(gateway.metrics())
                    .contains("usher_grpc_calls_total{cluster=\"eu-west\",grpc_status=\"UNAUTHENTICATED\"");
        }
    }

    @Test
    void aClientThatStillSendsIsToldToStop() throws IOException {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).healthUnknown().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, GRPC);

            assertThat(client.decode(client.awaitFrame(Http2FrameTypes.HEADERS)))
                    .containsEntry("grpc-status", "14")
                    .containsKey("grpc-status-details-bin");
            assertThat(client.awaitFrame(Http2FrameTypes.RST_STREAM).errorCode())
                    .isEqualTo((int) Http2Error.NO_ERROR.code());
        }
    }
}
