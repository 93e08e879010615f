package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.http.message.HttpHead;

/// What a request's head says of its body, for a tap; empty where it says nothing. *Immutable.*
public record ContentFields(String type, String encoding) {
    static final ContentFields UNKNOWN = new ContentFields("", "");

    static ContentFields of(HttpHead request) {
        return new ContentFields(
                request.valueOf("content-type"),
                request.valueOf(request.isGrpc() ? "grpc-encoding" : "content-encoding"));
    }
}
