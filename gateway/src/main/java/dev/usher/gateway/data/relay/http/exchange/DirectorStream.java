package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import java.util.List;

/// The Director's side of one exchange, in the protocol that the Director speaks: takes the request from its
/// [HttpExchange], and passes the response to it.
public interface DirectorStream extends BodySink, RelaySink {

    /// Writes the head of a request; its body follows.
    ///
    /// @param bodyBytesHere how many bytes of the body follow at once
    void startRequest(HttpExchange exchange, HttpHead request, int bodyBytesHere);

    /// Resumes or pauses reading what the Director sends.
    void setReading(boolean enabled);

    /// Whether the Director takes more than a few bytes now.
    boolean isWritable();

    /// Returns the number of bytes that were written for the Director and wait in this stream to be sent. It is
    /// always 0 for a trace export that the gateway splits, whose memory is counted separately.
    long pendingBytes();

    /// Returns how many bytes of the response's body were received, including the framing of HTTP/1.1 chunks.
    long receivedBytes();

    /// Whether the protocol lets a Director tell that it has not processed a request, which another one may then
    /// get.
    boolean reportsUnprocessed();

    /// Whether this stream sends nothing before the request's body is complete, so that a slow client holds
    /// memory of the gateway.
    default boolean holdsWholeBody() {
        return false;
    }

    /// Returns the requests in flight that carry the parts of this request, if the gateway splits it; otherwise
    /// an empty list.
    default List<HttpExchange> parts() {
        return List.of();
    }

    /// Tells the stream that the client has closed its connection or its sending side, and that the exchange goes
    /// on.
    default void onSenderLeft() {}

    /// Does the stream's timed work that is due by `now`, such as giving up on a silent connection. Called a
    /// few times a second.
    default void checkDeadlines(long now) {}

    /// Releases the stream from its exchange, so that nothing that the Director sends later reaches that
    /// exchange.
    ///
    /// @param requestComplete false if the request is only partly sent or the exchange was broken off, so that
    ///     an HTTP/1.1 connection that has sent any of it is not reused; other streams ignore it
    void release(boolean requestComplete);
}
