package dev.usher.gateway.data.relay.http.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// With the example of RFC 6455, 1.3.
class WebSocketAcceptanceTest {

    private static final String KEY = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
    private static final String RESPONSE = "HTTP/1.1 101 Switching Protocols\r\n";

    @Test
    void theAnswerMustBelongToTheKey() {
        assertThat(isValid(KEY, "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"))
                .isTrue();
        assertThat(isValid(KEY, "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOp=\r\n"))
                .isFalse();
        assertThat(isValid(KEY, "")).isFalse();
    }

    @Test
    void aDirectorIsNotBlamedForWhatOnlyTheClientExpects() {
        assertThat(isValid("", "Sec-WebSocket-Accept: any\r\n")).isTrue();
        assertThat(isValid(KEY + KEY, "Sec-WebSocket-Accept: any\r\n")).isTrue();
        assertThat(isValid(KEY + "Connection: sec-websocket-key\r\n", "Sec-WebSocket-Accept: any\r\n"))
                .isTrue();
    }

    private static boolean isValid(String requestFields, String responseFields) {
        return WebSocketAcceptance.isValid(
                parse(true, "GET / HTTP/1.1\r\nHost: a\r\n" + requestFields), parse(false, RESPONSE + responseFields));
    }

    private static HttpHead parse(boolean isRequest, String text) {
        var head = new HttpHead(isRequest);
        var bytes = (text + "\r\n").getBytes(StandardCharsets.US_ASCII);
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, bytes.length))
                .isPositive();
        return head;
    }
}
