package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/// The client's side of one exchange, in the protocol that the client speaks: passes the request to its
/// [HttpExchange], which writes the response here.
public interface ClientStream extends BodySink, RelaySink {

    ByteBufAllocator allocator();

    /// Sends a 1xx response, if the client's protocol version has them and the client reads.
    void sendInterimResponse(HttpHead response);

    /// Writes the head of the final response; its body follows.
    ///
    /// @param lengthKnown whether the head says how long the body is, or that there is none
    /// @param bodyBytesHere how many bytes of the body follow at once
    void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere);

    /// Replaces the stream's exchange by a WebSocket's, which continues it.
    UpgradedExchange upgrade();

    /// Sends the response that opens the WebSocket, and passes on whatever the client sends from now on.
    ///
    /// @param subprotocolRequired whether a subprotocol must be named, even if the Director chose none
    void openWebSocket(HttpHead response, boolean subprotocolRequired);

    /// Writes a complete error response.
    ///
    /// @return length of its body
    int writeError(RejectionCause cause, String detail, RefusalStyle style, @Nullable String requestId);

    /// Called after the exchange has ended with a complete response.
    void onExchangeEnd();

    /// Ends the stream in such a way that the client does not take a partial response for complete.
    void abort(RejectionCause cause);

    /// Makes the current exchange the last one of an HTTP/1.1 client's connection, because the connection's
    /// state is no longer certain or the client is to reconnect. Other kinds of client stream do nothing.
    void closeAfterExchange();

    /// Called when the request was authorised, before anything is sent to a Director.
    void onAuthorised();

    /// Called when a Director is connected, so that the rest of the request can be sent on.
    ///
    /// @param directorWritable whether the Director takes more than a few bytes now
    void onDirectorConnected(boolean directorWritable);

    /// Resumes or pauses reading what the client sends.
    void setReading(boolean enabled);

    /// Whether what the client sends is being read.
    boolean isReading();

    /// Whether the client has read enough of the response for more to be written.
    boolean isWritable();

    /// Returns how many bytes of the request's body were received, including the framing of HTTP/1.1 chunks. It
    /// is always 0 for a request that the gateway sends by itself.
    long receivedBytes();

    /// Whether the gateway sends the request by itself, as it does a copy.
    default boolean isOwnRequest() {
        return false;
    }

    /// Whether the response has shown that the request is a gRPC call which streams messages to the client.
    default boolean isGrpcStream() {
        return false;
    }

    /// Whether the request is a gRPC call that has carried more than one message in either direction.
    default boolean hasSeveralGrpcMessages() {
        return false;
    }

    /// Whether this is a gRPC call whose request has stayed open after a whole message, so that the client
    /// streams.
    default boolean streamsGrpcRequests() {
        return false;
    }

    /// Returns why the complete response counts as a failure of its Director, or null if it does not.
    ///
    /// @param usual the reason by the rule for ordinary requests, which the default returns; null if that rule
    ///     sees no failure
    default @Nullable String failureOfDirector(@Nullable String usual) {
        return usual;
    }

    /// Whether the response to the client stands in the middle of a gRPC message, of which only a part was
    /// written.
    default boolean isWithinGrpcMessage() {
        return false;
    }
}
