package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.net.ParentSegments;
import dev.usher.gateway.core.net.UrlPathNormaliser;
import io.netty.buffer.ByteBuf;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The parsed head of one HTTP message: the positions of the parts of its start line, and what its fields say.
///
/// Reused for one message after another, so that parsing creates no garbage: the response's head is valid
/// until the next one is parsed, that of a request until its exchange ends. *Confined to one event loop.*
public final class HttpHead extends HeaderFields implements RoutableRequest {

    public static final long NO_LENGTH = -1;

    private static final int FIRST_BYTES = 2048;
    private static final int FIRST_FIELDS = 16;
    private static final int REUSED_BYTES_MAX = 8 * FIRST_BYTES;
    private static final String EVENT_STREAM = "text/event-stream";
    private static final int REQUEST_ID_MAX = 128;
    private static final byte[] HEX = HttpCharacters.bytes("0123456789abcdef");
    private static final int GENERATED_ID_BYTES = 32;

    /// How many spare bytes follow the head in its array: room for the terminating zero byte, and for
    /// comparisons that begin at that byte.
    private static final int BYTES_AFTER_END = 16;

    int filled;

    /// Length of the head including the empty line; set when the head is complete.
    public int length;

    /// The index in `bytes` at which the method of the request line (`method SP target SP version`) begins. The
    /// next fields delimit the method and the path, which is the target without scheme, authority and query.
    public int methodStart;
    public int methodEnd;
    public int pathStart;
    public int pathEnd;

    /// The index after the query in `bytes`; equal to `pathEnd` if there is no query.
    public int queryEnd;

    /// The status code of a response; 0 for a request.
    public int status;
    int reasonStart;
    int reasonEnd;

    public boolean isHttp10;
    public boolean isHttp2;

    /// Whether it is a gRPC call, which only HTTP/2 has.
    public boolean isGrpc;

    public long contentLength;
    public boolean chunked;
    public boolean hasConnectionClose;
    public boolean hasConnectionKeepAlive;
    boolean hasConnectionUpgrade;
    public boolean hasWebSocketUpgrade;
    public boolean expectContinue;

    /// Whether the body uses a transfer coding other than `chunked`.
    boolean hasUnsupportedCoding;

    /// Whether a field is named like `Content-Length` or `Transfer-Encoding`, but with `_` or other punctuation
    /// for `-`.
    boolean imitatesFraming;

    /// Index of the Host field; -1 when there is no usable one, or when the target names the host.
    public int hostField;

    /// The index in `bytes` at which the request's host begins; `hostEnd` is the index after its port. Both are
    /// 0 if the request names no host.
    public int hostStart;
    public int hostEnd;

    /// The index in `bytes` at which the request id begins, whether the client has sent it or the gateway has
    /// generated it.
    public int requestIdStart;
    public int requestIdEnd;

    /// What the Director gets in place of the request's own `traceparent`; null without tracing.
    public @Nullable String traceparent;

    /// The header fields that tell the current Director who sent the request: the token's name, and the headers
    /// that the service sets.
    public IdentityFields identity = IdentityFields.NONE;

    /// How the current Director's path differs from the sender's; null if it does not.
    public @Nullable PathRewrite rewrite;

    /// The host that the current Director gets in place of the sender's; null for the sender's.
    public byte @Nullable [] directorHost;

    /// A further header line that is added to a request that the gateway makes itself; null for none.
    public byte @Nullable [] ownLine;

    /// The `CDN-Loop` line from [LoopMarks] that is added to the request, so that a loop is noticed; null until
    /// the request has a Director.
    public byte @Nullable [] loopMark;

    /// The index in `bytes` at which the WebSocket subprotocols begin that remain when the access token is
    /// taken from their list. It and `otherSubprotocolsEnd` are 0 if no token was taken.
    int otherSubprotocolsStart;
    public int otherSubprotocolsEnd;

    /// The normalised path; null if the path was sent in that form, or not normalised yet.
    private byte @Nullable [] normalisedPath;

    private boolean pathNormalised;

    /// The cache for this head's encoding as an HTTP/2 header block; null unless the head's sender repeats it.
    public @Nullable CachedHpackBlock encoded;

    /// The form of error response that the sender of an unparsable request needs, judged by the part that could
    /// be parsed; null for other requests.
    @Nullable
    RefusalStyle styleOfUnparsed;

    /// Why a request is malformed; null if it is not.
    @Nullable
    RequestRule brokenRule;

    /// Whether it is the head of a request; otherwise that of a response.
    public final boolean isRequest;

    /// Whether this object was made with room for any head, so that it can be parsed into. False in a compact
    /// copy.
    private final boolean isFullSize;

    public HttpHead(boolean isRequest) {
        this(isRequest, true, FIRST_BYTES, FIRST_FIELDS, CONNECTION_OPTIONS_MAX);
    }

    private HttpHead(boolean isRequest, boolean isFullSize, int size, int fields, int options) {
        super(size, fields, options);
        this.isRequest = isRequest;
        this.isFullSize = isFullSize;
    }

    /// Whether this object is fit to be reused for parsing other heads: it is not a compact copy, and its array
    /// has not grown so large that it would waste memory.
    public boolean isReusable() {
        return isFullSize && bytes.length <= REUSED_BYTES_MAX;
    }

    /// Returns a copy of this head that needs little memory, for uses that may last for days.
    public HttpHead compactCopy() {
        int size = length + BYTES_AFTER_END + GENERATED_ID_BYTES;
        var copy = new HttpHead(isRequest, false, size, fieldCount + 1, connectionOptions + 1);
        copy.copyFrom(this);
        return copy;
    }

    /// Becomes equal to `other`, which was parsed completely.
    public void copyFrom(HttpHead other) {
        ensureSize(other.length, 0);
        System.arraycopy(other.bytes, 0, bytes, 0, other.length);
        bytes[other.length] = 0;
        filled = other.length;
        length = other.length;
        methodStart = other.methodStart;
        methodEnd = other.methodEnd;
        pathStart = other.pathStart;
        pathEnd = other.pathEnd;
        queryEnd = other.queryEnd;
        status = other.status;
        reasonStart = other.reasonStart;
        reasonEnd = other.reasonEnd;
        isHttp10 = other.isHttp10;
        isHttp2 = other.isHttp2;
        isGrpc = other.isGrpc;
        copyFields(other);
        contentLength = other.contentLength;
        chunked = other.chunked;
        hasConnectionClose = other.hasConnectionClose;
        hasConnectionKeepAlive = other.hasConnectionKeepAlive;
        hasConnectionUpgrade = other.hasConnectionUpgrade;
        hasWebSocketUpgrade = other.hasWebSocketUpgrade;
        expectContinue = other.expectContinue;
        hasUnsupportedCoding = other.hasUnsupportedCoding;
        hostField = other.hostField;
        hostStart = other.hostStart;
        hostEnd = other.hostEnd;
        copyRequestId(other);
        otherSubprotocolsStart = other.otherSubprotocolsStart;
        otherSubprotocolsEnd = other.otherSubprotocolsEnd;
        normalisedPath = other.normalisedPath;
        pathNormalised = other.pathNormalised;
        encoded = other.encoded;
        traceparent = other.traceparent;
        identity = other.identity;
        rewrite = other.rewrite;
        ownLine = other.ownLine;
        directorHost = other.directorHost;
        loopMark = other.loopMark;
        styleOfUnparsed = other.styleOfUnparsed;
    }

    /// Takes over the position of the request id of `other`. A generated id is copied to just after this head,
    /// since in `other` further received bytes may lie between the head and the id.
    private void copyRequestId(HttpHead other) {
        requestIdStart = other.requestIdStart;
        requestIdEnd = other.requestIdEnd;
        if (requestIdStart > length) {
            int idBytes = requestIdEnd - requestIdStart;
            System.arraycopy(other.bytes, requestIdStart, bytes, length + BYTES_AFTER_END, idBytes);
            requestIdStart = length + BYTES_AFTER_END;
            requestIdEnd = requestIdStart + idBytes;
        }
    }

    void reset() {
        methodStart = 0;
        methodEnd = 0;
        pathStart = 0;
        pathEnd = 0;
        styleOfUnparsed = null;
        brokenRule = null;
        imitatesFraming = false;
        fieldCount = 0;
        contentLength = NO_LENGTH;
        chunked = false;
        hasConnectionClose = false;
        hasConnectionKeepAlive = false;
        hasConnectionUpgrade = false;
        hasWebSocketUpgrade = false;
        expectContinue = false;
        knownFields.clear();
        hostField = -1;
        hostStart = 0;
        hostEnd = 0;
        requestIdStart = 0;
        requestIdEnd = 0;
        otherSubprotocolsStart = 0;
        otherSubprotocolsEnd = 0;
        connectionOptions = 0;
        hasUnsupportedCoding = false;
        isHttp10 = false;
        isHttp2 = false;
        isGrpc = false;
        status = 0;
        normalisedPath = null;
        pathNormalised = false;
        encoded = null;
        traceparent = null;
        identity = IdentityFields.NONE;
        rewrite = null;
        ownLine = null;
        directorHost = null;
        loopMark = null;
    }

    /// Resets to a request that could not be parsed: no method, and the last one on its connection.
    public void resetAsUnparsed() {
        var style = RefusalStyle.of(this);
        reset();
        styleOfUnparsed = style;
        hasConnectionClose = true;
    }

    /// Makes room for `size` bytes, of which the first `used` are kept.
    void ensureSize(int size, int used) {
        int needed = size + BYTES_AFTER_END + GENERATED_ID_BYTES;
        if (bytes.length < needed) {
            var larger = new byte[Math.max(needed, bytes.length * 2)];
            System.arraycopy(bytes, 0, larger, 0, used);
            bytes = larger;
        }
    }

    /// Replaces this head's bytes by `count` bytes of `in`, starting at its reader index, which does not move.
    public void fill(ByteBuf in, int count) {
        ensureSize(count, 0);
        in.getBytes(in.readerIndex(), bytes, 0, count);
        bytes[count] = 0;
        filled = count;
    }

    /// Whether the request's method is `method`. Like paths, methods are case-sensitive.
    @Override
    public boolean methodIs(String method) {
        return methodEnd - methodStart == method.length()
                && UrlPathNormaliser.startsWith(bytes, methodStart, methodEnd, method);
    }

    /// Whether the method is idempotent (RFC 9110, 9.2.2).
    public boolean isIdempotent() {
        return methodIs("GET")
                || methodIs("HEAD")
                || methodIs("PUT")
                || methodIs("DELETE")
                || methodIs("OPTIONS")
                || methodIs("TRACE");
    }

    @Override
    public boolean isGrpc() {
        return isGrpc;
    }

    @Override
    public boolean hasDataDespiteMethod() {
        return isWebSocketUpgrade()
                || (chunked || contentLength > 0) && (methodIs("GET") || methodIs("HEAD") || methodIs("OPTIONS"));
    }

    /// Whether the message asks for, or agrees to, a change of the connection to WebSocket (RFC 6455, 4).
    public boolean isWebSocketUpgrade() {
        return hasWebSocketUpgrade
                && hasConnectionUpgrade
                && !isHttp10
                && !chunked
                && contentLength <= 0
                && (isRequest ? methodIs("GET") : status == 101);
    }

    /// Whether a request may turn out to be a long-lived stream.
    public boolean mayBecomeStream() {
        return isGrpc || isWebSocketUpgrade() || methodIs("GET");
    }

    /// Whether this is a 200 response with server-sent events and no `Content-Encoding`. Such a body may be
    /// ended early, which a compressed one may not.
    public boolean isEventStream() {
        int i = status == 200 ? indexOf("content-type", 0) : -1;
        if (i < 0) {
            return false;
        }
        int end = Math.min(valueEnd[i], valueStart[i] + EVENT_STREAM.length());
        return HttpCharacters.equalsIgnoreCase(bytes, valueStart[i], end, EVENT_STREAM)
                && (end == valueEnd[i] || bytes[end] == ';' || bytes[end] == ' ')
                && !hasField("content-encoding");
    }

    /// Whether this request has a body. A gRPC health check counts as having none, like an HTTP health check.
    public boolean isUpload() {
        return (chunked || contentLength > 0) && !isHealthCall();
    }

    public boolean isHealthCall() {
        return isGrpc && HealthRequests.isCall(this, pathStart, pathEnd);
    }

    /// Whether this response is a 401 that asks the sender of the upload `request` to authenticate its
    /// connection, as NTLM and Negotiate do. It may ask for the first credential, or for the next one of a
    /// handshake.
    public boolean challenges(HttpHead request) {
        return status == 401
                && request.isUpload()
                && offersConnectionScheme()
                && (!request.hasAuthorization() || request.authenticatesConnection());
    }

    /// Keeps the request's own id if it is valid; else generates one.
    public void ensureRequestId(RandomGenerator random) {
        int idBytes = requestIdEnd - requestIdStart;
        if (idBytes > 0
                && idBytes <= REQUEST_ID_MAX
                && HttpCharacters.skip(bytes, requestIdStart, HttpCharacters.VISIBLE) >= requestIdEnd) {
            return;
        }
        requestIdStart = filled + BYTES_AFTER_END;
        requestIdEnd = requestIdStart + GENERATED_ID_BYTES;
        long high = random.nextLong();
        long low = random.nextLong();
        for (int i = 0; i < GENERATED_ID_BYTES / 2; i++) {
            bytes[requestIdStart + i] = HEX[(int) (high >>> 60 - 4 * i) & 0xf];
            bytes[requestIdStart + GENERATED_ID_BYTES / 2 + i] = HEX[(int) (low >>> 60 - 4 * i) & 0xf];
        }
    }

    public String requestId() {
        return text(requestIdStart, requestIdEnd);
    }

    /// Returns the request's method, cut to at most `lengthMax` characters.
    public String method(int lengthMax) {
        return text(methodStart, methodStart + Math.min(methodEnd - methodStart, lengthMax));
    }

    public String path() {
        return text(pathStart, pathEnd);
    }

    @Override
    public long hashOfQueryParameter(String name) {
        return HashKeys.ofQueryParameter(bytes, pathEnd, queryEnd, name);
    }

    @Override
    public boolean pathStartsWith(String prefix) {
        var path = normalisedPath();
        return path == null
                ? UrlPathNormaliser.startsWith(bytes, pathStart, pathEnd, prefix)
                : UrlPathNormaliser.startsWith(path, 0, path.length, prefix);
    }

    @Override
    public boolean pathIs(IngestProtocol.Endpoint endpoint, @Nullable String prefix) {
        return IngestPaths.matches(bytes, pathStart, pathEnd, endpoint, prefix);
    }

    @Override
    public boolean overridesMethodOrPath() {
        return RequestOverrides.inFields(this) || RequestOverrides.inQuery(bytes, pathEnd, queryEnd);
    }

    @Override
    public boolean pathEndsWith(String suffix) {
        var normal = normalisedPath();
        var path = normal == null ? bytes : normal;
        int end = normal == null ? pathEnd : normal.length;
        end -= end > 0 && path[end - 1] == '/' ? 1 : 0;
        int start = end - suffix.length();
        return start >= (normal == null ? pathStart : 0) && UrlPathNormaliser.startsWith(path, start, end, suffix);
    }

    @Override
    public boolean pathHasParentSegment() {
        var path = normalisedPath();
        return path != null && UrlPathNormaliser.hasParentSegment(path);
    }

    /// Writes the path that the current Director gets, and the query.
    public void writeTarget(ByteBuf out) {
        if (rewrite == null) {
            out.writeBytes(bytes, pathStart, queryEnd - pathStart);
        } else {
            rewrite.writeTarget(bytes, pathStart, pathEnd, queryEnd, out);
        }
    }

    @Override
    public boolean callsGrpcMethod() {
        return isGrpc && methodIs("POST") && GrpcMethodPaths.matches(bytes, pathStart, queryEnd);
    }

    @Override
    public boolean pathMayLeavePrefix() {
        return ParentSegments.mayOccurIn(bytes, pathStart, pathEnd);
    }

    @Override
    public int queryArguments() {
        return PathRewrite.countArguments(bytes, pathEnd, queryEnd);
    }

    @Override
    public int lengthOfSegments(String prefix) {
        int end = UrlPathNormaliser.skipSegments(bytes, pathStart, pathEnd, prefix);
        return end < 0 ? -1 : end - pathStart;
    }

    private byte @Nullable [] normalisedPath() {
        if (!pathNormalised) {
            pathNormalised = true;
            normalisedPath = UrlPathNormaliser.normalise(bytes, pathStart, pathEnd);
        }
        return normalisedPath;
    }

    @Override
    public boolean hostIs(String name) {
        return hostEnd > 0 && HttpCharacters.equalsIgnoreCase(bytes, hostStart, findHostNameEnd(hostStart), name);
    }

    @Override
    public boolean hostEndsWith(String suffix) {
        int end = hostEnd == 0 ? 0 : findHostNameEnd(hostStart);
        int start = end - suffix.length();
        return start > hostStart && HttpCharacters.equalsIgnoreCase(bytes, start, end, suffix);
    }

    /// Returns the end of the host name or `[address]` that begins at `start`; `start` when there is none.
    int findHostNameEnd(int start) {
        if (bytes[start] != '[') {
            return HttpCharacters.skip(bytes, start, HttpCharacters.HOST);
        }
        int position = start;
        do {
            position = HttpCharacters.skip(bytes, position + 1, HttpCharacters.HOST);
        } while (bytes[position] == ':');
        return bytes[position] == ']' ? position + 1 : start;
    }

    /// The first value of the field with this lower-case name; empty if there is none.
    public String valueOf(String name) {
        int index = indexOf(name, 0);
        return index < 0 ? "" : value(index);
    }
}
