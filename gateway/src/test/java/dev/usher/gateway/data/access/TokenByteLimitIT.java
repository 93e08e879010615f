package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenByteLimitIT {

    private static final TokenDigest DIGEST = TestGatewayOptions.digest("key");
    private static final String HEAD = " / HTTP/1.1\r\nHost: a\r\nX-API-Key: key\r\n";

    /// One byte more than a second's worth.
    private static final String DATA = "x".repeat(1025);

    private final FakeTicker time = new FakeTicker();

    @Test
    void requestsAreRefusedUntilTheDebtIsPaidAndRefusalsDoNotCount() throws IOException {
        var request = "POST" + HEAD + "Content-Length: 1025\r\n\r\n" + DATA;
        try (var director = StubDirector.answering("d");
                var gateway = start(TestGatewayOptions.with(director).eventLoops(2));
                var first = RawClient.connect(gateway.port());
                var second = RawClient.connect(gateway.port())) {
            assertThat(first.send(request).reply().status()).isEqualTo(200);
            gateway.logEntry(0);
            assertThat(second.send(request).reply().status()).isEqualTo(503);
            assertThat(gateway.logEntry(1).detail()).isEqualTo("bytes_per_second of the token is 1KiB");

            time.advance(Duration.ofMillis(1));

            assertThat(first.send(request).reply().status()).isEqualTo(200);
            assertThat(take(gateway)).isEqualTo(new TokenTraffic(2, 2050, Map.of("127.0.0.1", 7L)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "chunked", "websocket"})
    void aStreamIsPausedAndLosesNothing(String kind) throws IOException {
        try (var director = new SocketDirector("d");
                var gateway = start(TestGatewayOptions.with()
                        .directors(director)
                        .listener(kind.equals("tcp") ? "protocol: tcp, token: first_line" : "token: required"));
                var client = RawClient.connect(gateway.port()).send(opening(kind));
                var upstream = RawClient.connect(director.accept())) {
            if (kind.equals("websocket")) {
                readUntil(upstream, "\r\n\r\n");
                upstream.send("HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                        + "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n");
                client.reply(true);
                client.socket().getOutputStream().write(HexFormat.of().parseHex("82fe100000000000"));
            }
            // The piece that crosses the limit is small enough for one read.
            for (var piece : List.of("a".repeat(1000), "b".repeat(30))) {
                client.send(piece);
                readUntil(upstream, piece);
            }
            assertThat(take(gateway).bytes()).isGreaterThan(1024);

            client.send("more");
            assertThat(take(gateway).plus(take(gateway)).bytes()).isZero();
            time.advance(Duration.ofSeconds(1));

            readUntil(upstream, "more");
            assertThat(take(gateway).bytes()).isEqualTo(4);
            client.reset();
        }
    }

    private static String opening(String kind) {
        return switch (kind) {
            case "tcp" -> "Bearer key\n";
            case "chunked" -> "POST" + HEAD + "Transfer-Encoding: chunked\r\n\r\n1000\r\n";
            default ->
                "GET" + HEAD + "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                        + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n";
        };
    }

    private static void readUntil(RawClient from, String end) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            var next = from.read(1);
            assertThat(next).isNotEmpty();
            text.append(next);
        }
    }

    private TestGateway start(TestGatewayOptions options) {
        var gateway = options.ticker(time).token("a", "key", Long.MAX_VALUE).start();
        gateway.changeAccess(
                null,
                TokenDigestIndex.of(List.of(
                        new Token(new TokenName("a"), DIGEST, Long.MAX_VALUE, Set.of(), null, Map.of(), 1024))));
        return gateway;
    }

    private static TokenTraffic take(TestGateway gateway) {
        return gateway.dataPlane().tokenUsage().takeTraffic(7).join().getOrDefault(DIGEST, TokenTraffic.NONE);
    }
}
