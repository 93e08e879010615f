package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.PresentedToken;
import java.util.Arrays;
import java.util.Base64;

/// Finds the access token in a request's headers, and hides it from Directors.
///
/// Searched in this order: `Authorization: Bearer`, `Authorization: Splunk` (HTTP Event Collector), the
/// password of `Authorization: Basic`, `X-API-Key`, and the WebSocket subprotocol list `bearer, <token>`.
/// gRPC metadata is an `Authorization` field too. Tokens that start with `usher_` come before all others,
/// so that a request can also carry a credential for the Director. One per event loop, reused for each
/// request. *Confined to one event loop.*
public final class AccessTokenExtractor implements PresentedToken.Value {

    private static final String USHER_PREFIX = "usher_";
    private static final String SUBPROTOCOL = "bearer,";
    private static final byte[] NONE = {};

    private byte[] bytes = NONE;
    private int start;
    private int length;
    private int field;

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

    public void find(HttpHead head) {
        length = 0;
        field = -1;
        boolean foundUsherToken = false;
        for (int i = 0; i < head.fieldCount; i++) {
            if (!containsToken(head, i)) {
                continue;
            }
            boolean usherToken = isUsherToken();
            // The order of the enum is that of the search.
            boolean earlier = field < 0 || head.field[i].compareTo(head.field[field]) < 0;
            if (usherToken == foundUsherToken ? earlier : usherToken) {
                foundUsherToken = usherToken;
                bytes = candidate;
                start = candidateStart;
                length = candidateLength;
                field = i;
            }
        }
    }

    /// Withholds the fields with a token from the Director: the one that authorised the request, and all
    /// with a token that starts with `usher_`. Of WebSocket subprotocols, those beside the token remain.
    ///
    /// @param authorised whether the token that was found authorised the request
    public void hideFromDirector(HttpHead head, boolean authorised) {
        for (int i = 0; i < head.fieldCount; i++) {
            boolean hasToken = containsToken(head, i);
            if (hasToken && (authorised && i == field || isUsherToken())) {
                head.withheld[i] = true;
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

    private boolean isUsherToken() {
        return HttpCharacters.startsWith(candidate, candidateStart, candidateStart + candidateLength, USHER_PREFIX);
    }

    /// Whether field `i` contains a token, which then is the candidate.
    private boolean containsToken(HttpHead head, int i) {
        return switch (head.field[i]) {
            case AUTHORIZATION -> findInAuthorization(head, head.valueStart[i], head.valueEnd[i]);
            case X_API_KEY -> setCandidate(head, head.valueStart[i], head.valueEnd[i]);
            case SEC_WEBSOCKET_PROTOCOL -> findInSubprotocol(head, head.valueStart[i], head.valueEnd[i]);
            default -> false;
        };
    }

    private boolean findInAuthorization(HttpHead head, int from, int to) {
        if (HttpCharacters.startsWith(head.bytes, from, to, "bearer ")
                || HttpCharacters.startsWith(head.bytes, from, to, "splunk ")) {
            return setCandidate(head, from + "bearer ".length(), to);
        }
        return HttpCharacters.startsWith(head.bytes, from, to, "basic ")
                && findInBasic(head, from + "basic ".length(), to);
    }

    private boolean findInBasic(HttpHead head, int from, int to) {
        try {
            var userAndPassword = Base64.getDecoder().decode(Arrays.copyOfRange(head.bytes, from, to));
            int colon = 0;
            while (colon < userAndPassword.length && userAndPassword[colon] != ':') {
                colon++;
            }
            candidate = userAndPassword;
            candidateStart = Math.min(colon + 1, userAndPassword.length);
            candidateLength = userAndPassword.length - candidateStart;
            return candidateLength > 0;
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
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
