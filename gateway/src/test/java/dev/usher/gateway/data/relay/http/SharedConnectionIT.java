package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A bystander's request is in flight on an HTTP/2 connection to a Director, and must survive what another client
/// sends.
@Timeout(20)
class SharedConnectionIT {

    private static final String REQUEST = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n";

    private final ServerSocket director = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final TestGateway gateway = TestGatewayOptions.with()
            .director("one", director.getLocalPort())
            .service(Protocol.H2C, null)
            .eventLoops(1)
            .start();
    private final RawClient bystander =
            RawClient.connectFrom("127.0.0.2", gateway.port()).send(REQUEST);
    private final RawHttp2Connection shared = RawHttp2Connection.accept(director);
    private final RawHttp2Connection client = RawHttp2Connection.connect(gateway.port());

    SharedConnectionIT() throws IOException {
        shared.nextRequest();
    }

    @AfterEach
    void theBystanderIsAnswered() throws IOException {
        try (director;
                gateway;
                bystander;
                shared;
                client) {
            shared.respond(1, 204, true);
            assertThat(bystander.reply().status()).isEqualTo(204);
        }
    }

    static Stream<List<String>> unusualFields() {
        return Stream.of(List.of("x: " + "a".repeat(9000)), Collections.nCopies(100, "x: y"), List.of("trailer: x"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unusualFields")
    void anUnusualHeadBreaksAnotherConnection(List<String> fields) throws IOException {
        client.request(1, "POST", "/", true, fields.toArray(String[]::new));

        breakNextConnection();

        assertThat(client.response(1).status()).isEqualTo("502");
    }

    @Test
    void aClientThatHasSentATrailerBreaksAnotherConnection() throws IOException {
        client.request(1, "POST", "/", false).headers(1, true, "x: y").request(3, "POST", "/", true);

        breakNextConnection();

        assertThat(client.response(3).status()).isEqualTo("502");
    }

    @Test
    void aTrailerWithManyFieldsIsRejected() throws IOException {
        client.request(1, "POST", "/", false)
                .headers(1, true, Collections.nCopies(300, "x: y").toArray(String[]::new));

        assertThat(client.response(1).status()).isEqualTo("431");
    }

    @Test
    void aConnectionOnWhichTheDirectorIsAtItsLimitIsReplaced() throws IOException {
        client.request(1, "POST", "/", true);
        shared.reset(shared.nextRequest().streamId(), (int) Http2Error.ENHANCE_YOUR_CALM.code());
        client.response(1);

        try (var later = RawClient.connectFrom("127.0.0.3", gateway.port()).send(REQUEST);
                var next = RawHttp2Connection.accept(director)) {
            next.respond(next.nextRequest().streamId(), 204, true);

            assertThat(later.reply().status()).isEqualTo(204);
        }
    }

    @Test
    void aStatusWithTextIsInvalid() throws IOException {
        client.request(1, "POST", "/", true);

        shared.headers(shared.nextRequest().streamId(), true, ":status: 200 hello");

        assertThat(client.response(1).status()).isEqualTo("502");
    }

    private void breakNextConnection() throws IOException {
        try (var next = RawHttp2Connection.accept(director)) {
            next.nextRequest();
        }
    }
}
