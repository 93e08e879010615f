package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// What an exchange shows for a token.
public sealed interface PresentedToken {

    /// The characters that the client has sent: `length` bytes from `start` on, 0 if it has sent none.
    non-sealed interface Value extends PresentedToken {
        byte[] bytes();

        int start();

        int length();

        /// Turns to another value that the client has sent, after this one was unknown; false if there is none.
        default boolean advance() {
            return false;
        }

        /// Turns back to the first value.
        default void rewind() {}
    }

    /// A token whose value is not at hand, such as the one that a connection was accepted with.
    record Known(@Nullable Token token) implements PresentedToken {
        public static final Known NONE = new Known(null);
    }
}
