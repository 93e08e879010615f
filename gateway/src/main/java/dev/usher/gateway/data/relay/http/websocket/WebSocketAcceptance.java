package dev.usher.gateway.data.relay.http.websocket;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Checks that a Director's answer to a WebSocket upgrade belongs to the request (RFC 6455, 4.1). *Stateless.*
///
/// A client would fail the connection otherwise, without anybody learning that the Director is at fault. For clients
/// with HTTP/2 the gateway generates the key itself, so nobody else can check the answer.
public final class WebSocketAcceptance {

    private static final String SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private WebSocketAcceptance() {}

    /// Whether `Sec-WebSocket-Accept` is the digest of the key that the Director got. True if it got none or several:
    /// then only the client knows what it expects, and the Director must not be blamed.
    public static boolean isValid(HttpHead request, HttpHead response) {
        var keys = values(request, "sec-websocket-key");
        return keys.size() != 1 || values(response, "sec-websocket-accept").contains(digest(keys.getFirst()));
    }

    private static List<String> values(HttpHead head, String name) {
        var values = new ArrayList<String>(1);
        for (int i = 0; i < head.fieldCount; i++) {
            if (head.nameIs(i, name) && HttpHeadWriter.isForwarded(head, i, true)) {
                values.add(head.value(i));
            }
        }
        return values;
    }

    private static String digest(String key) {
        try {
            var bytes = (key + SUFFIX).getBytes(StandardCharsets.ISO_8859_1);
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-1", e);
        }
    }
}
