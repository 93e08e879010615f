package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The fields that tell a Director who sent a request: the token's name, and the headers that the service sets. They
/// replace those of the client, in the head and in the trailer. *Immutable.*
public final class IdentityFields {
    static final IdentityFields NONE = new IdentityFields(ServiceHeaders.NONE, null, Map.of(), false, false);

    /// The prefix that grpc-gateway removes from a field's name before it passes the field on as gRPC metadata.
    private static final String METADATA_PREFIX = "grpc-metadata-";

    private final ServiceHeaders headers;
    private final @Nullable Token token;
    private final Map<String, String> attributes;

    /// Whether the request was let in without a token. Anybody can send such a request, so none of the
    /// service's secret headers is added to it.
    private final boolean waived;

    /// Whether the request is a TRACE or TRACK, whose fields the Director may return to the client. If so, none
    /// of the service's headers is added to it.
    private final boolean echoed;

    /// The encoded header lines: those that the service sets, and then the one with the token's name.
    private final byte[] lines;

    private final int serviceBytes;

    /// Keeps the fields of a connection's last request, as the next mostly has the same. *Confined to one event
    /// loop.*
    public static final class Cache {
        private IdentityFields last = NONE;

        @SuppressWarnings("ReferenceEquality") // All are immutable, so a change makes new objects.
        public IdentityFields of(AuthenticatedExchange exchange, HttpHead head) {
            var headers = exchange.routed().headers();
            boolean waived = exchange.routed().tokenWaived();
            boolean echoed = !headers.replaced().isEmpty() && isEcho(head);
            if (last.waived != waived
                    || last.echoed != echoed
                    || last.headers != headers
                    || last.token != exchange.token()
                    || last.attributes != exchange.attributes()) {
                last = new IdentityFields(headers, exchange.token(), exchange.attributes(), waived, echoed);
            }
            return last;
        }
    }

    private IdentityFields(
            ServiceHeaders headers,
            @Nullable Token token,
            Map<String, String> attributes,
            boolean waived,
            boolean echoed) {
        this.headers = headers;
        this.token = token;
        this.attributes = attributes;
        this.waived = waived;
        this.echoed = echoed;
        var text = new StringBuilder(256);
        var written = echoed ? ServiceHeaders.NONE : headers;
        written.forEachFixed(waived, (name, value) -> append(text, name, value));
        for (var each : written.fromAttributes()) {
            append(text, each.header(), attributes.get(each.attribute()));
        }
        this.serviceBytes = text.length();
        append(text, "X-Usher-Token-Name", token == null ? null : token.name().value());
        this.lines = HttpCharacters.bytes(text.toString());
    }

    /// Whether the request's method begins with TRACE or with TRACK, its twin in IIS, to which a server may
    /// answer with the request's headers. Case is ignored, as some servers ignore it.
    static boolean isEcho(HttpHead head) {
        return HttpCharacters.startsWith(head.bytes, head.methodStart, head.methodEnd, "trace")
                || HttpCharacters.startsWith(head.bytes, head.methodStart, head.methodEnd, "track");
    }

    private static void append(StringBuilder text, String name, @Nullable String value) {
        if (value != null) {
            text.append(name).append(": ").append(value).append("\r\n");
        }
    }

    /// Returns how many bytes these fields add to a request's head.
    public int length() {
        return lines.length;
    }

    void writeTo(ByteBuf out) {
        out.writeBytes(lines);
    }

    /// Whether these fields and `other` set and remove the same headers of the service. The token's name is not
    /// compared.
    public boolean hasSameServiceHeaders(IdentityFields other) {
        return Arrays.equals(lines, 0, serviceBytes, other.lines, 0, other.serviceBytes)
                && headers.replaced().equals(other.headers.replaced());
    }

    /// Whether the Director must not get the client's field with the name from `start` to `end`.
    boolean replaces(byte[] bytes, int start, int end) {
        return isAmong(headers.replaced(), bytes, start, end);
    }

    /// Whether a Director could take the field name from `start` to `end` for one of `names`, whatever its case
    /// and punctuation. A name with the prefix `grpc-metadata-` also matches if its rest is one of `names` or
    /// begins with `X-Usher-`.
    static boolean isAmong(List<String> names, byte[] bytes, int start, int end) {
        for (int i = 0; i < names.size(); i++) {
            if (HttpCharacters.isFoldedName(bytes, start, end, names.get(i))) {
                return true;
            }
        }
        int rest = start + METADATA_PREFIX.length();
        if (rest >= end || !HttpCharacters.isFoldedName(bytes, start, rest, METADATA_PREFIX)) {
            return false;
        }
        return KnownHeader.of(bytes, rest, end) == KnownHeader.X_USHER
                || names.stream().anyMatch(name -> HttpCharacters.isFoldedName(bytes, rest, end, name));
    }

    /// Returns a request's trailer without the fields that the service replaces, the `X-Usher-*` fields and the
    /// listener's token header.
    ///
    /// @param trailer valid fields, each with its line break
    /// @param tokenHeader the name of the token header, folded to lower case and `-`; null for none
    public byte[] withoutReplaced(byte[] trailer, @Nullable String tokenHeader) {
        if (trailer.length == 0) {
            return trailer;
        }
        var kept = new ByteArrayOutputStream(trailer.length);
        for (int start = 0; start < trailer.length; ) {
            int end = HttpCharacters.skip(trailer, start, HttpCharacters.VALUE) + 2;
            int nameEnd = HttpCharacters.skip(trailer, start, HttpCharacters.TOKEN);
            boolean isToken = tokenHeader != null && HttpCharacters.isFoldedName(trailer, start, nameEnd, tokenHeader);
            boolean isOwn = KnownHeader.of(trailer, start, nameEnd) == KnownHeader.X_USHER;
            if (!isToken && !isOwn && !replaces(trailer, start, nameEnd)) {
                kept.write(trailer, start, end - start);
            }
            start = end;
        }
        return kept.toByteArray();
    }
}
