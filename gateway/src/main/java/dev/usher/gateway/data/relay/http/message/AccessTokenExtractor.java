package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.PresentedToken;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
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
    private static final List<ApiKeyForm> API_KEY_FORMS = List.of(ApiKeyForm.values());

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

    /// How the value of `ApiKey` is read, in the order of the search.
    private enum ApiKeyForm {
        /// Base64 of `id:token`, or of a token without a colon: Beats encode whatever their `api_key` holds.
        DECODED_AFTER_COLON,
        /// Base64 of a token that has a colon.
        DECODED,
        /// Elasticsearch hands out its keys in base64, and one may have been imported in that form.
        AS_SENT
    }

    private byte[] bytes = NONE;
    private int start;
    private int length;
    private @Nullable String listenersHeader;
    private @Nullable HttpHead searched;
    private @Nullable Place place;
    private boolean foundUsherToken;
    private ApiKeyForm apiKeyForm = ApiKeyForm.DECODED_AFTER_COLON;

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
        apiKeyForm = ApiKeyForm.DECODED_AFTER_COLON;
        search(head, null);
    }

    /// Tries the later places, and then the other forms of `ApiKey`. An imported token has no prefix that would tell it
    /// from a credential for the Director.
    @Override
    public boolean advance() {
        if (searched == null || foundUsherToken) {
            return false;
        }
        search(searched, place);
        while (length == 0 && apiKeyForm != ApiKeyForm.AS_SENT) {
            apiKeyForm = apiKeyForm == ApiKeyForm.DECODED ? ApiKeyForm.AS_SENT : ApiKeyForm.DECODED;
            search(searched, Place.SUBPROTOCOL);
        }
        return length > 0;
    }

    @Override
    public void rewind() {
        if (searched != null) {
            find(searched, listenersHeader);
        }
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
    public void hideFromDirector(HttpHead head, boolean authorised, OwnJwts own) {
        for (int i = 0; i < head.fieldCount; i++) {
            var found = examine(head, i);
            if (found != null
                    && (authorised && isFoundToken()
                            || found == Place.LISTENERS_HEADER
                            || isUsherToken()
                            || own.include(candidate, candidateStart, candidateLength))) {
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

    /// The JWTs that are meant for the gateway, which are withheld whether or not they have authorised the request.
    public interface OwnJwts {
        OwnJwts NONE = (_, _, _) -> false;

        boolean include(byte[] bytes, int start, int length);
    }

    interface Mask {
        void hide(byte[] token, int from, int length);
    }

    /// What [#showAll] shows.
    public static List<String> allTokens(HttpHead head, @Nullable String tokenHeader) {
        var tokens = new ArrayList<String>();
        showAll(
                head,
                tokenHeader,
                (token, from, length) -> tokens.add(new String(token, from, length, StandardCharsets.ISO_8859_1)));
        return tokens;
    }

    /// Shows `mask` every token of the request, valid or not, in each form in which it could be valid.
    static void showAll(HttpHead head, @Nullable String tokenHeader, Mask mask) {
        var reader = new AccessTokenExtractor();
        reader.listenersHeader = tokenHeader;
        for (int i = 0; i < head.fieldCount; i++) {
            for (int form = 0; form < API_KEY_FORMS.size(); form++) {
                reader.apiKeyForm = API_KEY_FORMS.get(form);
                var found = reader.examine(head, i);
                if (found != null) {
                    mask.hide(reader.candidate, reader.candidateStart, reader.candidateLength);
                }
                if (found != Place.VENDOR_AUTHORIZATION && found != Place.LISTENERS_HEADER) {
                    break;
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
                || findAfter("basic ", head, from, to) && decodeBasic()) {
            return Place.AUTHORIZATION;
        }
        if (findAfter("apikey ", head, from, to)) {
            if (apiKeyForm != ApiKeyForm.AS_SENT && !isUsherToken()) {
                decodeApiKey();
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
    private boolean decodeBasic() {
        var pair = decodedCandidate();
        int tokenStart = afterColon(pair);
        return tokenStart > 0 && setDecodedCandidate(pair, tokenStart);
    }

    /// A raw key may happen to be base64, but hardly that of a printable text.
    private void decodeApiKey() {
        var text = decodedCandidate();
        if (HttpCharacters.skip(text, 0, HttpCharacters.VISIBLE) == text.length) {
            setDecodedCandidate(text, apiKeyForm == ApiKeyForm.DECODED ? 0 : afterColon(text));
        }
    }

    /// Empty if the candidate is not base64.
    private byte[] decodedCandidate() {
        try {
            return Base64.getDecoder()
                    .decode(Arrays.copyOfRange(candidate, candidateStart, candidateStart + candidateLength));
        } catch (IllegalArgumentException notBase64) {
            return NONE;
        }
    }

    /// 0 if there is no colon.
    private static int afterColon(byte[] text) {
        for (int i = 0; i < text.length; i++) {
            if (text[i] == ':') {
                return i + 1;
            }
        }
        return 0;
    }

    private boolean setDecodedCandidate(byte[] text, int from) {
        if (from == text.length) {
            return false;
        }
        candidate = text;
        candidateStart = from;
        candidateLength = text.length - from;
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
