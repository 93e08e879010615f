package dev.usher.gateway.data.relay.http.exchange;

/// What the requests of one connection pass through, in this order. All calls come on the connection's event loop.
public record RequestStages(
        AcceptedConnection connection,
        RequestAuthoriser authoriser,
        RequestDispatcher dispatcher,
        ExchangeRecorder recorder) {}
