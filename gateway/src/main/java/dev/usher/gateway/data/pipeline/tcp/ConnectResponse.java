package dev.usher.gateway.data.pipeline.tcp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;

/// The responses to an HTTP `CONNECT` request on a TCP listener. *Stateless.*
final class ConnectResponse {
    private ConnectResponse() {}

    static void sendEstablished(TcpPeer client) {
        send(client, "HTTP/1.1 200 Connection Established\r\n\r\n");
    }

    /// Answers a `CONNECT` request with the HTTP status and the code of `cause`, and closes the connection. The
    /// status 401 becomes 407, as a proxy must send it.
    static void sendRefusal(TcpPeer client, RejectionCause cause) {
        int ofServer = ErrorResponse.status(cause);
        int status = ofServer == 401 ? 407 : ofServer == 0 ? 503 : ofServer;
        var body = "{\"status\":" + status + ",\"code\":\"" + cause.code() + "\"}\n";
        send(
                client,
                "HTTP/1.1 " + HttpResponseStatus.valueOf(status) + "\r\n"
                        + (status == 407 ? "Proxy-Authenticate: Bearer\r\n" : "")
                        + (status == 503 ? "Retry-After: 1\r\n" : "")
                        + "Content-Type: application/problem+json\r\nContent-Length: " + body.length()
                        + "\r\nConnection: close\r\n\r\n" + body);
        client.close();
    }

    private static void send(TcpPeer client, String text) {
        client.write(Unpooled.wrappedBuffer(text.getBytes(US_ASCII)));
        client.flush();
    }
}
