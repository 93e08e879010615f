package dev.usher.gateway.data.pipeline.http;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.http.exchange.AcceptedConnection;
import dev.usher.gateway.data.relay.http.message.LoopMarks;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tells the HTTP relay what its listener knows of a connection. *Confined to one event loop.*
final class ListenerHttpConnection implements AcceptedConnection {

    private static final byte[] NO_LINE = {};

    private final AdmittedConnection connection;
    private final ListenerContext listener;
    private final EventLoopState state;
    private final BooleanSupplier hasSession;
    private final @Nullable OpenFileBudget openFiles;
    private byte @Nullable [] certificateLine;

    /// Creates the relay's view of an admitted connection.
    ///
    /// @param openFiles the budget of open files; null for the gateway's own requests, which have no client
    ListenerHttpConnection(
            AdmittedConnection connection,
            EventLoopState state,
            BooleanSupplier hasSession,
            @Nullable OpenFileBudget openFiles) {
        this.openFiles = openFiles;
        this.connection = connection;
        this.listener = connection.listener();
        this.state = state;
        this.hasSession = hasSession;
    }

    @Override
    public LoopMarks loopMarks() {
        return listener.loopMarks;
    }

    @Override
    public boolean belongsTo(Object other) {
        return listener.equals(other);
    }

    @Override
    public byte[] clientCertificateLine() {
        if (certificateLine == null) {
            var subject = connection.certificate().subject();
            certificateLine = subject == null
                    ? NO_LINE
                    : ("X-Usher-Client-Subject: " + escapeSubject(subject) + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII);
        }
        return certificateLine;
    }

    /// Returns `subject` with each byte that is not printable ASCII written as a backslash and two hex digits,
    /// which RFC 4514 allows.
    private static String escapeSubject(String subject) {
        var text = new StringBuilder();
        for (byte each : subject.getBytes(StandardCharsets.UTF_8)) {
            text.append(
                    each >= ' ' && each <= '~'
                            ? String.valueOf((char) each)
                            : "\\" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return text.toString();
    }

    @Override
    public boolean isOutdated() {
        return listener.isClosed()
                || listener.setup().generation() != connection.setup().generation()
                || connection.certificate().problem() != null;
    }

    @Override
    public boolean closesAfterResponse() {
        return state.process.closes(this) || isSentAway() || isOutdated();
    }

    /// Whether the client is to reconnect elsewhere because this gateway is isolated. A client with an open
    /// authenticated session stays, since the gateway still reaches that Director, and the session's end closes
    /// the connection.
    private boolean isSentAway() {
        return state.process.isolation.closesAfterResponses() && !hasSession.getAsBoolean();
    }

    @Override
    public boolean movesToSuccessor() {
        return state.process.spreadsShutdown() && state.process.closes(this);
    }

    @Override
    public @Nullable RejectionCause whyWebSocketCloses(DirectorRuntimeState director) {
        return listener.isClosed() ? RejectionCause.LISTENER_CHANGED : state.whyWebSocketCloses(director);
    }

    @Override
    public @Nullable RejectionCause tryAddRequest() {
        return listener.limiter.tryAdd(connection.client());
    }

    @Override
    public boolean isListenerNearlyFull() {
        return listener.limiter.isNearlyFull() || openFiles != null && openFiles.isNearlyFull();
    }

    @Override
    public @Nullable Runnable holdPlace(AuthenticatedExchange request) {
        return listener.limiter.hold(request.routed(), request.token());
    }

    @Override
    public void addRequest() {
        listener.limiter.add(connection.client());
    }

    @Override
    public void removeRequests(int count) {
        listener.limiter.remove(connection.client(), count);
    }
}
