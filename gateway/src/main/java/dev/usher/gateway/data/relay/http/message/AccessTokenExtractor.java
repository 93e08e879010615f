package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.PresentedToken;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Finds the access token in a request's headers, and hides it from Directors.
///
/// [Place] has the order of the search.
/// gRPC metadata is an `Authorization` field too. Tokens that start with `usher_` come before all others,
/// so that a request can also carry a credential for the Director. One per event loop, reused for each
/// request. *Confined to one event loop.*
public final class AccessTokenExtractor implements PresentedToken.Value {

    private static final String USHER_PREFIX = "usher_";
    private static final String SUBPROTOCOL = "bearer,";
    private static final byte[] NONE = {};

    /// The later ones often carry a Director's own credential beside a token in an earlier one.
    private enum Place {
        LISTENERS_HEADER,
        /// `Bearer`, `Splunk` (HTTP Event Collector), or the password of `Basic`.
        AUTHORIZATION,
        X_API_KEY,
        /// The WebSocket subprotocol list `bearer, <token>`.
        SUBPROTOCOL,
        /// `Token` (InfluxDB) or `ApiKey` (Elastic).
        VENDOR_AUTHORIZATION,
        DD_API_KEY
    }

    private byte[] bytes = NONE;
    private int start;
    private int length;
    private @Nullable String listenersHeader;
    private @Nullable HttpHead searched;
    private @Nullable Place place;
    private boolean foundUsherToken;

    /// Elasticsearch hands out its keys in base64, and one may have been imported in that form.
    private boolean decodesApiKey;

    /// Token in the field that is being examined.
    private byte[] candidate = NONE;

    private int candidateStart;
    private int candidateLength;

    /// The array with the token's characters.
    @Override
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public int start() {
        return start;
    }

    /// Number of characters; 0 when there is no token.
    @Override
    public int length() {
        return length;
    }

    /// @param tokenHeader the folded name of a further header to search; null for none
    public void find(HttpHead head, @Nullable String tokenHeader) {
        listenersHeader = tokenHeader;
        searched = head;
        decodesApiKey = true;
        search(head, null);
    }

    /// Tries the later places, and then `ApiKey` as it was sent. An imported token has no prefix that would tell it
    /// from a credential for the Director.
    @Override
    public boolean advance() {
        if (searched == null || foundUsherToken) {
            return false;
        }
        search(searched, place);
        if (length == 0 && decodesApiKey) {
            decodesApiKey = false;
            search(searched, Place.SUBPROTOCOL);
        }
        return length > 0;
    }

    private void search(HttpHead head, @Nullable Place after) {
        length = 0;
        place = null;
        foundUsherToken = false;
        for (int i = 0; i < head.fieldCount; i++) {
            var found = examine(head, i);
            if (found == null || after != null && found.compareTo(after) <= 0) {
                continue;
            }
            boolean usherToken = isUsherToken();
            boolean earlier = place == null || found.compareTo(place) < 0;
            if (usherToken == foundUsherToken ? earlier : usherToken) {
                foundUsherToken = usherToken;
                bytes = candidate;
                start = candidateStart;
                length = candidateLength;
                place = found;
            }
        }
    }

    /// Withholds the fields with a token from the Director: all with the one that authorised the request or with one
    /// that starts with `usher_`, and the listener's. Of WebSocket subprotocols, those beside the token remain.
    /// Query parameters that repeat a withheld token are removed too.
    ///
    /// @param authorised whether the token that was found authorised the request
    public void hideFromDirector(HttpHead head, boolean authorised) {
        for (int i = 0; i < head.fieldCount; i++) {
            var found = examine(head, i);
            if (found != null && (authorised && isFoundToken() || found == Place.LISTENERS_HEADER || isUsherToken())) {
                head.withheld[i] = true;
                if (head.queryEnd > head.pathEnd) {
                    QueryParameterRemover.removeWithValue(
                            head, candidate, candidateStart, candidateStart + candidateLength);
                }
                if (head.field[i] == KnownHeader.SEC_WEBSOCKET_PROTOCOL) {
                    keepOtherSubprotocols(head, i);
                }
            }
        }
    }

    /// Marks what follows the token in the list of subprotocols, which is the current candidate.
    private void keepOtherSubprotocols(HttpHead head, int i) {
        int position = HttpCharacters.skip(head.bytes, candidateStart + candidateLength, HttpCharacters.SPACE);
        if (head.bytes[position] == ',') {
            position = HttpCharacters.skip(head.bytes, position + 1, HttpCharacters.SPACE);
        }
        head.otherSubprotocolsEnd = head.valueEnd[i];
        head.otherSubprotocolsStart = Math.min(position, head.valueEnd[i]);
    }

    private boolean isFoundToken() {
        return Arrays.equals(bytes, start, start + length, candidate, candidateStart, candidateStart + candidateLength);
    }

    private boolean isUsherToken() {
        return HttpCharacters.startsWith(candidate, candidateStart, candidateStart + candidateLength, USHER_PREFIX);
    }

    /// Null unless field `i` contains a token, which then is the candidate.
    private @Nullable Place examine(HttpHead head, int i) {
        int from = head.valueStart[i];
        int to = head.valueEnd[i];
        if (listenersHeader != null
                && HttpCharacters.isFoldedName(head.bytes, head.lineStart[i], head.nameEnd[i], listenersHeader)) {
            return findAfterScheme(head, from, to) != null || setCandidate(head, from, to)
                    ? Place.LISTENERS_HEADER
                    : null;
        }
        return switch (head.field[i]) {
            case AUTHORIZATION -> findAfterScheme(head, from, to);
            case X_API_KEY -> setCandidate(head, from, to) ? Place.X_API_KEY : null;
            case SEC_WEBSOCKET_PROTOCOL -> findInSubprotocol(head, from, to) ? Place.SUBPROTOCOL : null;
            case DD_API_KEY -> setCandidate(head, from, to) ? Place.DD_API_KEY : null;
            default -> null;
        };
    }

    private @Nullable Place findAfterScheme(HttpHead head, int from, int to) {
        if (findAfter("bearer ", head, from, to)
                || findAfter("splunk ", head, from, to)
                || findAfter("basic ", head, from, to) && decodeCandidate(false)) {
            return Place.AUTHORIZATION;
        }
        if (findAfter("apikey ", head, from, to)) {
            // A raw key may happen to be base64, but hardly that of a text with a colon.
            if (decodesApiKey && !isUsherToken()) {
                decodeCandidate(true);
            }
            return Place.VENDOR_AUTHORIZATION;
        }
        return findAfter("token ", head, from, to) ? Place.VENDOR_AUTHORIZATION : null;
    }

    private boolean findAfter(String scheme, HttpHead head, int from, int to) {
        return HttpCharacters.startsWith(head.bytes, from, to, scheme)
                && setCandidate(head, from + scheme.length(), to);
    }

    /// If the candidate is base64 of `name:token`, that token takes its place.
    private boolean decodeCandidate(boolean onlyVisibleAscii) {
        byte[] pair;
        try {
            pair = Base64.getDecoder()
                    .decode(Arrays.copyOfRange(candidate, candidateStart, candidateStart + candidateLength));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
        int colon = 0;
        while (colon < pair.length && pair[colon] != ':') {
            colon++;
        }
        if (colon + 1 >= pair.length
                || onlyVisibleAscii && HttpCharacters.skip(pair, 0, HttpCharacters.VISIBLE) < pair.length) {
            return false;
        }
        candidate = pair;
        candidateStart = colon + 1;
        candidateLength = pair.length - candidateStart;
        return true;
    }

    /// `Sec-WebSocket-Protocol: bearer, <token>`: browsers can set no other field in a WebSocket handshake.
    private boolean findInSubprotocol(HttpHead head, int from, int to) {
        if (!HttpCharacters.startsWith(head.bytes, from, to, SUBPROTOCOL)) {
            return false;
        }
        int first = HttpCharacters.skip(head.bytes, from + SUBPROTOCOL.length(), HttpCharacters.SPACE);
        int last = first;
        while (last < to && head.bytes[last] != ',' && head.bytes[last] != ' ') {
            last++;
        }
        return setCandidate(head, first, last);
    }

    private boolean setCandidate(HttpHead head, int from, int to) {
        candidate = head.bytes;
        candidateStart = HttpCharacters.skip(head.bytes, from, HttpCharacters.SPACE);
        candidateLength = to - candidateStart;
        return candidateLength > 0;
    }
}
