package dev.usher.gateway.estate.net.field;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.estate.net.Keepalived;
import dev.usher.gateway.estate.net.field.FieldMessage.Attempt;
import dev.usher.gateway.estate.net.field.FieldSender.Way;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A sender's connection to the shared address, which its first message opens. *Confined to one thread.*
interface FieldConnection extends AutoCloseable {
    int CONNECT_MILLIS = 5000;
    int ANSWER_SECONDS = 30;

    /// @param status as in [Attempt]
    record Answer(int status, String detail) {
        static final Answer WRITTEN = new Answer(Attempt.OK, "");
    }

    Answer send(String text, String token) throws IOException, TimeoutException;

    /// Whether the next message needs another connection.
    boolean hasEnded();

    @Override
    void close() throws IOException;

    static FieldConnection of(FieldSender sender, Vertx vertx, TestCertificates authority) throws IOException {
        if (sender.way().isSyslog()) {
            return sender.way().isUdp() ? new Datagrams(sender) : new Lines(sender, authority);
        }
        var trust = new PemTrustOptions().addCertValue(Buffer.buffer(authority.caPem()));
        return sender.way().isRequest() ? new Requests(sender, vertx, trust) : new Frames(vertx, trust);
    }

    private static byte[] syslog(String text) {
        return ("<13>1 - device field - - - " + text + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /// Vert.x's client, which follows `Connection: close` and GOAWAY by itself.
    final class Requests implements FieldConnection {
        private final Way way;
        private final String path;
        private final HttpClientAgent client;

        Requests(FieldSender sender, Vertx vertx, PemTrustOptions trust) {
            way = sender.way();
            // Only the requests of an ingest protocol are offered again in the neighbour's floods.
            var ingest = way == Way.GRPC ? IngestProtocol.GRPC_METRICS_PATH : "/api/v1/push";
            path = sender.cluster() == FieldCluster.EAST ? ingest : "/field.Events/Send";
            // With the JDK's TLS, the Agents of a storm would wait for their own event loop, not for the gateway.
            var engine = sender.rhythm() == FieldSender.Rhythm.STORM
                    ? new OpenSSLEngineOptions()
                    : new JdkSSLEngineOptions();
            client = vertx.httpClientBuilder()
                    .with(new HttpClientOptions()
                            .setSsl(true)
                            .setLocalAddress(sender.address())
                            .setSslEngineOptions(engine)
                            .setUseAlpn(true)
                            .setTrustOptions(trust)
                            .setConnectTimeout(CONNECT_MILLIS)
                            .setProtocolVersion(way == Way.GRPC ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                            .setKeepAlive(way != Way.CURL)
                            .setKeepAliveTimeout(240)
                            .setHttp2KeepAliveTimeout(240))
                    .withConnectHandler(connection -> connection.exceptionHandler(_ -> connection.close()))
                    .build();
        }

        @Override
        public Answer send(String text, String token) throws TimeoutException {
            boolean grpc = way == Way.GRPC;
            var body = grpc ? Buffer.buffer(new byte[1]).appendInt(text.length()) : Buffer.buffer();
            return client.request(HttpMethod.POST, way.port, Keepalived.ADDRESS, path)
                    .compose(request -> request.putHeader("authorization", "Bearer " + token)
                            .putHeader("content-type", grpc ? "application/grpc" : "text/plain")
                            .send(body.appendString(text))
                            .compose(Requests::read))
                    .await(ANSWER_SECONDS, TimeUnit.SECONDS);
        }

        private static Future<Answer> read(HttpClientResponse response) {
            return response.body().map(body -> {
                var fields = response.getHeader("grpc-status") == null ? response.trailers() : response.headers();
                var detail = Objects.toString(fields.get("grpc-message"), "");
                return switch (fields.get("grpc-status")) {
                    case null ->
                        new Answer(response.statusCode(), body.toString().strip());
                    case "0" -> Answer.WRITTEN;
                    case "4", "14" -> new Answer(503, detail);
                    case "8" -> new Answer(429, detail);
                    case "7", "16" -> new Answer(401, detail);
                    default -> new Answer(500, detail);
                };
            });
        }

        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public void close() {
            client.close();
        }
    }

    final class Frames implements FieldConnection {
        private final WebSocketClient client;
        private @Nullable WebSocket socket;

        Frames(Vertx vertx, PemTrustOptions trust) {
            var options = new WebSocketClientOptions()
                    .setSsl(true)
                    .setTrustOptions(trust)
                    .setConnectTimeout(CONNECT_MILLIS);

            client = vertx.createWebSocketClient(options);
        }

        @Override
        public Answer send(String text, String token) throws TimeoutException {
            try {
                if (socket == null) {
                    socket = client.connect(new WebSocketConnectOptions()
                                    .setHost(Keepalived.ADDRESS)
                                    .setPort(Way.WEBSOCKET.port)
                                    .setURI("/events")
                                    .addHeader("authorization", "Bearer " + token))
                            .await(ANSWER_SECONDS, TimeUnit.SECONDS);
                }
                socket.writeTextMessage(text).await(ANSWER_SECONDS, TimeUnit.SECONDS);
                return Answer.WRITTEN;
            } catch (UpgradeRejectedException e) {
                return new Answer(e.getStatus(), String.valueOf(e.getBody()).strip());
            }
        }

        @Override
        public boolean hasEnded() {
            return socket == null || socket.isClosed();
        }

        @Override
        public void close() {
            client.close();
        }
    }

    final class Lines implements FieldConnection {
        private final FieldSender sender;
        private final Socket socket;

        Lines(FieldSender sender, TestCertificates authority) throws IOException {
            this.sender = sender;
            this.socket = sender.way().isTlsSyslog()
                    ? authority.clientContext().getSocketFactory().createSocket()
                    : new Socket();
        }

        @Override
        public Answer send(String text, String token) throws IOException {
            if (!socket.isConnected()) {
                socket.bind(new InetSocketAddress(sender.address(), 0));
                socket.connect(new InetSocketAddress(Keepalived.ADDRESS, sender.way().port), CONNECT_MILLIS);
                socket.setSoTimeout(ANSWER_SECONDS * 1000);
            }
            socket.getOutputStream().write(syslog(text));
            return Answer.WRITTEN;
        }

        /// Looks for the end before each message, as rsyslog does.
        @Override
        public boolean hasEnded() {
            try {
                socket.setSoTimeout(1);
                return socket.getInputStream().read() < 0;
            } catch (IOException e) {
                return !(e instanceof SocketTimeoutException);
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    final class Datagrams implements FieldConnection {
        private final ArrayDeque<DatagramSocket> sockets = new ArrayDeque<>();
        private final InetSocketAddress gateway;

        Datagrams(FieldSender sender) throws IOException {
            for (var address : sender.addresses()) {
                sockets.add(new DatagramSocket(new InetSocketAddress(address, 0)));
            }
            gateway = new InetSocketAddress(Keepalived.ADDRESS, sender.way().port);
        }

        @Override
        public Answer send(String text, String token) throws IOException {
            var bytes = syslog(text);
            var socket = sockets.remove();
            sockets.add(socket);
            socket.send(new DatagramPacket(bytes, bytes.length, gateway));
            return Answer.WRITTEN;
        }

        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public void close() {
            sockets.forEach(DatagramSocket::close);
        }
    }
}
