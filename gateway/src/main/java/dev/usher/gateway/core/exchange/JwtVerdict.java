package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.snapshot.Token;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A cluster's decision to admit or refuse a JWT. The JWT's expiry and start time are checked separately.
public sealed interface JwtVerdict {

    record Admitted(Token token) implements JwtVerdict {}

    /// The verdict that a JWT is refused, with the cause.
    ///
    /// @param detail an explanation for operators, which never contains the JWT
    /// @param sender a token that only names who was refused, and is never valid; null unless the JWT has a
    ///     correct signature and a subject
    record Refused(
            RejectionCause cause, String detail, @Nullable Token sender) implements JwtVerdict {

        private static final int SHOWN_MAX = 120;

        private static final Refused NO_CLUSTER = new Refused(
                RejectionCause.TOKEN_UNKNOWN, "no cluster accepts the issuer, the audience and the subject of the JWT");

        public Refused(RejectionCause cause, String detail) {
            this(cause, detail, null);
        }

        /// Returns the one of `refusals` that leaves most doubt whether the JWT is genuine. For an empty list, it
        /// returns the refusal of a JWT that is meant for no cluster.
        public static Refused mostDoubtful(List<Refused> refusals) {
            return refusals.stream()
                    .max(Comparator.comparingInt(Refused::doubt))
                    .orElse(NO_CLUSTER);
        }

        /// Returns a rank above 0 for the refusal of a JWT that may be genuine, and must therefore reach no later
        /// route: it cannot be checked now, or a withdrawn key has signed it. All other refusals have 0.
        public int doubt() {
            return switch (cause) {
                case JWT_KEYS_UNAVAILABLE -> 3;
                case JWT_UNCHECKED, JWT_LAPSED, INTERNAL_ERROR -> 2;
                case JWT_KEY_UNKNOWN -> 1;
                default -> 0;
            };
        }

        /// Returns a refusal whose detail reads `field: value (expected: ...)`.
        ///
        /// @param value what the JWT has in `field`. It is untrusted, so it is shortened and reduced to
        ///     printable ASCII.
        public static Refused of(RejectionCause cause, String field, @Nullable Object value, String expected) {
            var text = Objects.toString(value, "missing");
            var shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
            return new Refused(cause, field + ": " + shown.replaceAll("[^ -~]", "?") + " (expected: " + expected + ")");
        }
    }
}
