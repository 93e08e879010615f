package dev.usher.gateway.data.loop;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.net.ClientHandshakeFailure;
import org.jspecify.annotations.Nullable;

/// Tells closes apart that share a cause code, but need different words in the status. *Stateless.*
public final class CloseDetails {

    public static final String NO_REQUEST = "no request began within timeouts.header";
    public static final String NO_PROXY_HEADER = "no PROXY header and no data";

    private CloseDetails() {}

    /// The code of the [Trouble] that a close outside an exchange is; null for an ordinary close.
    ///
    /// @param detail as in the access log
    static @Nullable String troubleCode(RejectionCause cause, @Nullable String detail, boolean isHttp) {
        var byCause = cause.isPlanned() ? null : cause.code();
        return switch (detail) {
            case NO_REQUEST, NO_PROXY_HEADER -> isHttp ? Trouble.NO_REQUEST : byCause;
            case ClientHandshakeFailure.NOT_TLS -> isHttp ? byCause : Trouble.NOT_TLS;
            case ClientHandshakeFailure.TIMED_OUT -> Trouble.SLOW_HANDSHAKE;
            case null, default -> byCause;
        };
    }
}
