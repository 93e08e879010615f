package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.BodyEncoding;
import dev.usher.gateway.data.relay.exportsplit.ExportResponses;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.relay.http.exchange.FurtherOffers;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.OwnRequest;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One attempt to send one part of an export. The request keeps the response, and its caller must release the
/// part's body. *Confined to one event loop.*
final class PartRequest extends OwnRequest {
    private static final byte[] NO_BYTES = {};
    private static final byte[] EMPTY_GRPC_MESSAGE = new byte[5];
    private static final byte[] HTTP_GZIP = HttpCharacters.bytes("Content-Encoding: gzip\r\n");
    private static final byte[] GRPC_GZIP = HttpCharacters.bytes("grpc-encoding: gzip\r\n");

    /// The sender's header fields that are never forwarded, since they would let a Director compress its
    /// answer, or announce a trailer that is not passed on.
    private static final List<String> NOT_FOR_DIRECTORS = List.of("accept-encoding", "grpc-accept-encoding", "trailer");

    /// The sender's header fields that are not forwarded with a body that the splitter wrote: those of
    /// `NOT_FOR_DIRECTORS`, and those that describe the sender's own body.
    private static final List<String> NOT_FOR_PARTS = Stream.concat(
                    NOT_FOR_DIRECTORS.stream(),
                    Stream.of("content-encoding", "grpc-encoding", "content-md5", "content-digest", "digest"))
            .toList();

    final PartContent content;

    /// The Director that must get the part; null if any Director may get it.
    final @Nullable DirectorRuntimeState owner;

    long startedNanos;

    /// How often the content was offered again after it had been throttled.
    int offers;

    /// Whether the answer is so late that the part would have moved to another Director, had one done better.
    boolean overdue;

    /// The other Directors that are slow too, and so must not get the part. The list is set when this request
    /// is given up for its delay.
    List<DirectorRuntimeState> alsoSlow = List.of();
    private final HttpExchange export;
    private final ExportHeaders headers;
    private final int bodyBytes;

    /// The further offers of a light tenant's part, which pass from one attempt to the next; otherwise null.
    private @Nullable FurtherOffers furtherOffers;

    private boolean started;
    private boolean connected;
    private @Nullable HttpHead responseHead;
    private byte[] responseBody = NO_BYTES;
    private int responseBytes;
    private boolean truncated;
    private byte[] responseTrailer = NO_TRAILER;
    private @Nullable DirectorAnswer answer;

    PartRequest(HttpExchange export, ExportHeaders headers, PartContent content, @Nullable DirectorRuntimeState owner) {
        super(export);
        this.export = export;
        this.headers = headers;
        this.content = content;
        this.owner = owner;
        this.furtherOffers = export.furtherOffers == null ? null : export.furtherOffers.forPart();
        this.bodyBytes = content.body().readableBytes();
    }

    /// Returns a new, unsent request for the same Director, with the given content and count of offers.
    PartRequest next(PartContent nextContent, int nextOffers) {
        var next = new PartRequest(export, headers, nextContent, owner);
        next.offers = nextOffers;
        next.furtherOffers = exchange().furtherOffers;
        return next;
    }

    /// Starts the request with a copy of the sender's head, adapted to the part's body.
    ///
    /// @param mayHaveRecords whether the export may hold records, so that an acceptance is noted in the
    ///     Director's state
    /// @param done called once when the request has ended, which may be during this call
    void send(
            AuthenticatedExchange sender,
            RequestDispatcher dispatcher,
            boolean mayHaveRecords,
            Consumer<PartRequest> done) {
        var head = create(export.requestHead(), dispatcher, _ -> {
                    if (mayHaveRecords) {
                        recordSpansTaken();
                    }
                    done.accept(this);
                })
                .requestHead();
        var withheld = content.isSendersBody() ? NOT_FOR_DIRECTORS : NOT_FOR_PARTS;
        for (int i = 0; i < head.fieldCount; i++) {
            for (int name = 0; name < withheld.size(); name++) {
                head.withheld[i] |= head.nameIs(i, withheld.get(name));
            }
        }
        int bytes = bodyBytes;
        if (!head.isGrpc || head.contentLength != HttpHead.NO_LENGTH) {
            head.chunked = false;
            head.contentLength = bytes;
        }
        head.ownLine = content.isSendersBody() || content.encoding() != BodyEncoding.GZIP
                ? null
                : head.isGrpc ? GRPC_GZIP : HTTP_GZIP;
        head.encoded = null;
        exchange().furtherOffers = furtherOffers;
        started = true;
        startedNanos = export.eventNanos();
        start(sender, bytes);
    }

    /// Returns the pause after which a light tenant's refused part is offered again; null if it is not.
    @Nullable
    Duration takePause() {
        var ofPart = exchange().furtherOffers;
        return ofPart == null ? null : ofPart.takePause();
    }

    boolean isStarted() {
        return started;
    }

    @Override
    public long receivedBytes() {
        return bodyBytes;
    }

    boolean isInFlight() {
        return started && exchange().isLive();
    }

    /// Whether a Director may have received and processed the request.
    boolean wasSent() {
        var failure = exchange().summary().failure();
        return connected && (failure == null || !failure.isUnprocessed());
    }

    /// Whether the end of this request allows another attempt: it has no cause, or the Director has failed or is
    /// unavailable. A limit of the gateway or of the Director moves no part.
    boolean concernsDirector() {
        var cause = exchange().summary().cause();
        return cause == null
                || cause.directorFailed()
                || switch (cause) {
                    case DIRECTOR_DRAINED, DIRECTOR_WITHOUT_HTTP2, NO_HEALTHY_DIRECTOR, NOT_READY -> true;
                    default -> false;
                };
    }

    /// Ends the request if it is in flight, and returns whether a Director may have received it.
    ///
    /// @param timedOut whether the request ends as a timeout of its Director
    boolean abandon(boolean timedOut) {
        if (!started) {
            return false;
        }
        if (overdue && owner != null && exchange().isLive()) {
            owner.recordSpansUnanswered();
        }
        if (timedOut && exchange().isLive()) {
            exchange().onTimeout(RejectionCause.DIRECTOR_TIMEOUT, false);
        }
        exchange().onClientDisconnect();
        return wasSent();
    }

    /// Returns the Director's answer. Returns null unless the request has ended with a complete response, which
    /// for a gRPC call includes its status.
    @Nullable
    DirectorAnswer answer() {
        return answer;
    }

    @Override
    public void onDirectorConnected(boolean directorWritable) {
        connected = true;
        export.summary().onPartSent(exchange().summary());
        sendOnce(content.body());
    }

    /// Stores the complete answer, plans a light tenant's further offer, and returns why the answer counts as a
    /// failure of the Director, or null if it does not. An ejection moves the Director's traces or resources, so
    /// only the kinds of answer count that also move a part. A part that any Director may get is judged as `usual`,
    /// like any other request.
    @Override
    public @Nullable String failureOfDirector(@Nullable String usual) {
        answer = completeAnswer(exchange().summary());
        if (answer == null) {
            return "answered without a gRPC status";
        }
        var ofPart = exchange().furtherOffers;
        if (ofPart != null && FurtherOffers.reportsNoRoom(answer.head(), answer.grpcStatus())) {
            long askedMillis = answer.waitMillis(export.epochMillis());
            ofPart.plan(export.requestHead(), export.responseTimeout(), export.passedNanos(), askedMillis);
        }
        if (owner == null) {
            return usual;
        }
        return switch (answer.meaning()) {
            case FAILED, ERROR -> answer.describe();
            case ACCEPTED, THROTTLED, REFUSED -> null;
        };
    }

    @Override
    public void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere) {
        super.writeResponseHead(response, lengthKnown, bodyBytesHere);
        responseHead = response.compactCopy();
    }

    @Override
    public void write(ByteBuf in, int count) {
        int kept = Math.min(count, ExportResponses.ANSWER_BYTES_MAX - responseBytes);
        truncated |= kept < count;
        if (responseBytes + kept > responseBody.length) {
            responseBody = Arrays.copyOf(responseBody, 2 * responseBytes + kept);
        }
        in.readBytes(responseBody, responseBytes, kept).skipBytes(count - kept);
        responseBytes += kept;
    }

    @Override
    public void end(byte[] trailer) {
        super.end(trailer);
        responseTrailer = trailer;
    }

    /// Builds the answer from the received response; a body that was too long is replaced by a short valid one.
    /// Returns null for a gRPC call with an HTTP status below 300 but no gRPC status, since such a call has not
    /// succeeded.
    private @Nullable DirectorAnswer completeAnswer(ExchangeSummary summary) {
        var head = Objects.requireNonNull(responseHead);
        boolean call = summary.isGrpc() && head.status < 300;
        if (call && summary.grpcStatus() == null) {
            return null;
        }
        var body = responseBytes == responseBody.length ? responseBody : Arrays.copyOf(responseBody, responseBytes);
        var whole = new DirectorAnswer(head, body, responseTrailer, summary.grpcStatus(), summary.namesTimeToWait());
        if (truncated && whole.meaning() == DirectorAnswer.Meaning.ACCEPTED) {
            var readable = new ExportResponses(headers.format(), headers.signal());
            readable.addSuccess(Unpooled.wrappedBuffer(body));
            return DirectorAnswer.success(headers.format(), readable.body(), whole);
        }
        return truncated ? whole.with(head.status, call ? EMPTY_GRPC_MESSAGE : NO_BYTES) : whole;
    }

    /// Notes in the state of `owner` that it has accepted the part, if it has. This runs while the part still
    /// counts as in flight, so that a drain always waits either for the part or for the time that the Director
    /// may hold its spans.
    private void recordSpansTaken() {
        if (owner != null && answer != null && answer.meaning() == DirectorAnswer.Meaning.ACCEPTED) {
            var linger =
                    exchange().authenticated().routed().cluster().balancing().drainLinger();
            owner.recordSpansTaken(startedNanos, export.eventNanos(), linger.toNanos());
        }
    }
}
