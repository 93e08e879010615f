package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.config.shared.HeaderNames;
import dev.usher.gateway.core.exchange.PresentedToken;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Removes the Agent's credentials from the head of a request that is sent as a copy. It errs towards removing,
/// as a request may also carry credentials for its Director, in places that the gateway does not know.
/// *Stateless.*
public final class CredentialRemover {

    private static final List<String> NAME_PARTS =
            List.of("auth", "token", "key", "secret", "pass", "credential", "signature", "cookie", "session", "jwt");

    /// The whole names of header fields and query parameters that are removed as credentials. `u` and `p` are
    /// InfluxDB's, `sig` and `code` Azure's. A referrer has the query of another request.
    private static final Set<String> NAMES = Set.of(
            "u", "p", "pwd", "sig", "code", "referer", "x-honeycomb-team", "uptrace-dsn", "sec-websocket-protocol");

    static final Pattern USHER_TOKEN = Pattern.compile("usher_[\\w-]{32}");

    /// The fewest characters that a token must have to be recognised wherever it occurs within other values. A
    /// shorter text occurs there by chance.
    static final int TOKEN_LENGTH_MIN = 8;

    private CredentialRemover() {}

    /// Removes from `head` the header fields and query parameters that are named like credentials or contain a
    /// token.
    ///
    /// @param presented the token that was found in `head`
    /// @param names further names to remove, folded to lower case and `-`
    /// @return false if a token is in the path or the host, from which it cannot be removed
    public static boolean remove(HttpHead head, PresentedToken.Value presented, List<String> names) {
        var token = presented.length() < TOKEN_LENGTH_MIN
                ? null
                : new String(presented.bytes(), presented.start(), presented.length(), StandardCharsets.ISO_8859_1);
        for (int i = 0; i < head.fieldCount; i++) {
            boolean named = isCredential(head.text(head.lineStart[i], head.nameEnd[i]), names)
                    || IdentityFields.isAmong(names, head.bytes, head.lineStart[i], head.nameEnd[i]);
            if (named && !LoopMarks.isMark(head, i) || hasToken(head.value(i), token)) {
                head.withheld[i] = true;
                // Some known fields are written anew from their values.
                head.field[i] = KnownHeader.OTHER;
            }
        }
        if (hasToken(head.requestId(), token)) {
            head.requestIdEnd = head.requestIdStart;
        }
        head.otherSubprotocolsEnd = head.otherSubprotocolsStart;
        head.encoded = null;
        if (head.queryEnd > head.pathEnd) {
            removeFromQuery(head, token, names);
        }
        return !hasToken(head.path(), token) && !hasToken(head.text(head.hostStart, head.hostEnd), token);
    }

    private static void removeFromQuery(HttpHead head, @Nullable String token, List<String> names) {
        var kept = new StringJoiner("&", "?", "").setEmptyValue("");
        for (var parameter : head.text(head.pathEnd + 1, head.queryEnd).split("&", -1)) {
            // Some servers also take a semicolon for a separator.
            boolean named = Stream.of(parameter.split(";", -1))
                    .anyMatch(part -> isCredential(HttpCharacters.decode(part.split("=", 2)[0]), names));
            if (!named && !hasToken(parameter, token)) {
                kept.add(parameter);
            }
        }
        var query = kept.toString().getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(query, 0, head.bytes, head.pathEnd, query.length);
        head.queryEnd = head.pathEnd + query.length;
    }

    private static boolean isCredential(String name, List<String> names) {
        var folded = HeaderNames.fold(name);
        return NAMES.contains(folded)
                || names.contains(folded)
                || NAME_PARTS.stream().anyMatch(folded::contains);
    }

    private static boolean hasToken(String text, @Nullable String token) {
        var decoded = HttpCharacters.decode(text);
        return USHER_TOKEN.matcher(decoded).find()
                || token != null && (text.contains(token) || decoded.contains(token));
    }
}
