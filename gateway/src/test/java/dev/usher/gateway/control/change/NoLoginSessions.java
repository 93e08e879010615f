package dev.usher.gateway.control.change;

import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.LoginSessionRow;
import java.util.List;
import java.util.Optional;

/// The part of [MemoryStore] for login sessions, of which it has none.
interface NoLoginSessions extends ChangeTransaction {

    @Override
    default Optional<LoginSessionRow> session(String digest) {
        return Optional.empty();
    }

    @Override
    default List<LoginSessionRow> sessions() {
        return List.of();
    }

    @Override
    default void removeSession(String digest) {
        throw new UnsupportedOperationException();
    }
}
