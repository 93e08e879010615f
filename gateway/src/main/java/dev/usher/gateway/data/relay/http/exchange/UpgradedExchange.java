package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;

/// A WebSocket, as the connection to its Director sees it.
public interface UpgradedExchange {

    /// Opens the WebSocket by forwarding the Director's upgrade response to the client. From now on both sides
    /// send frames.
    void open(HttpHead response);

    void onDirectorBytes(ByteBuf in);

    void onDirectorHalfClose();

    /// Counts the WebSocket as failed and drains it, because the Director no longer acknowledges the packets of its
    /// connection. That connection stays open during the drain, in case the network recovers.
    void onDirectorSilent();

    void onResponseFailure(ResponseFailure kind, String reason);

    boolean onInternalError(Throwable error);
}
