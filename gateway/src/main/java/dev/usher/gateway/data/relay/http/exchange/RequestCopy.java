package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.data.relay.http.message.CredentialRemover;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the copy of a request. *Confined to one event loop.*
public final class RequestCopy extends OwnRequest {

    private final ClientConnectionContext original;
    private final HttpHead head;
    private final List<String> removedNames;

    public RequestCopy(HttpExchange of) {
        super(of);
        this.original = of.context;
        this.head = of.requestHead().compactCopy();
        this.removedNames =
                new ArrayList<>(of.authenticated().routed().headers().replaced());
    }

    public HttpHead head() {
        return head;
    }

    /// Sends the copy of the request with `body` along the route `to`, without the sender's token, and returns
    /// its exchange. Must not be called while a request is being parsed.
    ///
    /// @param done called once when the copy has ended, now or later, unless the result is null
    /// @return null if the request cannot be sent without its token, or the service may not take it
    public @Nullable HttpExchange send(
            AuthenticatedExchange to, ByteBuf body, RequestDispatcher dispatcher, Consumer<ExchangeSummary> done) {
        var loop = original.loop();
        var tokenHeader = original.settings().http().tokenHeader();
        if (tokenHeader != null) {
            removedNames.add(tokenHeader);
        }
        loop.credential.find(head, tokenHeader);
        if (!to.routed().mayTake(head) || !CredentialRemover.remove(head, loop.credential, removedNames)) {
            return null;
        }
        var started = create(head, dispatcher, done);
        try {
            started.request.write(body, body.readableBytes());
            started.request.end(NO_TRAILER);
            start(to, 0);
        } catch (RuntimeException | OutOfMemoryError error) {
            started.onInternalError(error);
        }
        return started;
    }

    @Override
    public void onDirectorConnected(boolean directorWritable) {
        var current = exchange();
        // The budget for repeating large bodies belongs to the originals.
        if (current.request.usesBudget()) {
            current.request.releaseCopy();
        }
        current.flushToDirector();
    }
}
