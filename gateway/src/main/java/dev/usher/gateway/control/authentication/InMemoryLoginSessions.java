package dev.usher.gateway.control.authentication;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Login sessions of a gateway without a database; they end with its process. When there are too many, the
/// least recently used one ends. *Thread-safe: one lock.*
public final class InMemoryLoginSessions extends LoginSessions {

    static final int SESSIONS_MAX = 1024;

    private final Map<String, LoginSessionRow> sessions = new LinkedHashMap<>();

    public InMemoryLoginSessions(LoginSessionSettings timeouts, Ticker ticker) {
        super(timeouts, ticker);
    }

    @Override
    synchronized CompletableFuture<Void> open(LoginSessionRow session) {
        sessions.put(session.digest(), session);
        if (sessions.size() > SESSIONS_MAX) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    synchronized CompletableFuture<Optional<LoginSessionRow>> find(String digest, boolean renew) {
        var found = Optional.ofNullable(renew ? sessions.remove(digest) : sessions.get(digest))
                .filter(this::isValid);
        if (renew) {
            found = found.map(session -> withLastUse(session, ticker.epochMillis()));
            found.ifPresent(session -> sessions.put(digest, session));
        }
        return CompletableFuture.completedFuture(found);
    }

    @Override
    synchronized CompletableFuture<Void> end(String digest) {
        sessions.remove(digest);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    synchronized CompletableFuture<EndedSessions> endAll(String email, ChangeAuthor author) {
        var ended = EndedSessions.select(sessions.values(), email, this::isValid);
        ended.digests().forEach(sessions::remove);
        return CompletableFuture.completedFuture(ended);
    }
}
