package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.socket.ChannelReading;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/// Writes the responses to one HTTP/1.1 or HTTP/1.0 client, one after the other, and decides whether its
/// connection stays open after them. *Confined to one event loop.*
final class Http1ClientStream implements ClientStream {

    private final Http1DownstreamHandler connection;
    private final ClientConnectionContext context;
    private final HttpOutputBuffer output;
    private final ChannelReading reading;
    private boolean http10;
    private boolean headRequest;
    private boolean keepAlive;
    private boolean endsWithConnection;

    Http1ClientStream(Http1DownstreamHandler connection, ClientConnectionContext context, Channel channel) {
        this.connection = connection;
        this.context = context;
        this.output = new HttpOutputBuffer(channel);
        this.reading = new ChannelReading(channel);
    }

    HttpOutputBuffer output() {
        return output;
    }

    ChannelReading reading() {
        return reading;
    }

    /// Called for each request, before its response.
    void startExchange(HttpHead request) {
        http10 = request.isHttp10;
        headRequest = request.methodIs("HEAD");
        keepAlive = !request.hasConnectionClose && (!http10 || request.hasConnectionKeepAlive);
        endsWithConnection = false;
    }

    @Override
    public ByteBufAllocator allocator() {
        return output.channel().alloc();
    }

    @Override
    public void onAuthorised() {
        connection.timeout.onAuthorised();
    }

    @Override
    public void onDirectorConnected(boolean directorWritable) {
        connection.onDirectorConnected(directorWritable);
    }

    /// Sends a 1xx response, except to HTTP/1.0 clients, which do not know them (RFC 9110, 15.2), and to those that do
    /// not read: there may be any number of them.
    @Override
    public void sendInterimResponse(HttpHead response) {
        if (!http10 && output.channel().isWritable()) {
            var out = output.startMessage(response.length + 64, 0);
            HttpHeadWriter.writeResponse(response, false, HttpHeadWriter.END, out);
            output.flush();
        }
        connection.onProgress();
    }

    @Override
    public void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere) {
        boolean chunked = !lengthKnown && !http10;
        endsWithConnection = !lengthKnown && http10;
        keepAlive &= connection.requestComplete() && !context.callbacks().closesAfterResponse() && !endsWithConnection;
        var out = output.startMessage(response.length + 128, bodyBytesHere);
        HttpHeadWriter.writeResponse(response, chunked, headEnd(), out);
        output.setChunked(chunked);
    }

    private byte[] headEnd() {
        if (!keepAlive) {
            return HttpHeadWriter.CLOSE_END;
        }
        return http10 ? HttpHeadWriter.KEEP_ALIVE_END : HttpHeadWriter.END;
    }

    @Override
    public void openWebSocket(HttpHead response, boolean subprotocolRequired) {
        keepAlive = false;
        var out = output.startMessage(response.length + 128, 0);
        HttpHeadWriter.writeWebSocketResponse(response, subprotocolRequired, out);
        output.flush();
        connection.onWebSocketOpened();
    }

    @Override
    public int writeError(RejectionCause cause, String detail, RefusalStyle style, @Nullable String requestId) {
        keepAlive &= !context.callbacks().closesAfterResponse() && connection.canDiscardRequest();
        var out = output.startMessage(768, 0);
        return ErrorResponse.of(cause, detail, style, context.loop().random.nextInt())
                .withRequestId(requestId)
                .write(!headRequest, !keepAlive, out);
    }

    @Override
    public void closeAfterExchange() {
        keepAlive = false;
    }

    @Override
    public void write(ByteBuf in, int count) {
        output.write(in, count);
        connection.onProgress();
    }

    @Override
    public void end(byte[] trailer) {
        output.end(trailer);
    }

    @Override
    public void flush() {
        output.flush();
    }

    @Override
    public void endOutput() {
        output.shutdownOutput(connection::onOutputShutdown);
    }

    @Override
    public void setReading(boolean enabled) {
        connection.setRequestReading(enabled);
    }

    @Override
    public boolean isReading() {
        return !reading.paused();
    }

    @Override
    public boolean isWritable() {
        return output.channel().isWritable();
    }

    @Override
    public long receivedBytes() {
        return connection.body.receivedBytes();
    }

    @Override
    public void onExchangeEnd() {
        connection.onExchangeEnd(keepAlive);
    }

    /// An HTTP/1.0 client may take the end of the connection for the end of the response; only a reset tells it
    /// that the response is incomplete.
    @Override
    public void abort(RejectionCause cause) {
        output.discard();
        if (endsWithConnection) {
            output.reset();
        }
        connection.close();
    }
}
