package dev.usher.gateway.core.tap;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenName;
import org.jspecify.annotations.Nullable;

/// One thing that a tap has seen. Its texts are the sender's or the Director's, and untrusted. *Immutable.*
public record TapEvent(
        Kind kind,
        Origin origin,
        Disposition disposition,
        @Nullable TapPayload payload,
        @Nullable Logged logged) {

    public enum Kind {
        MESSAGE,
        /// Bytes that wait for the end of their message.
        INCOMPLETE,
        /// Bytes that become no message.
        DISCARDED,
        REQUEST,
        /// A connection or a UDP session has ended, was refused, or has lost data.
        CONNECTION
    }

    public record Origin(
            long seenEpochMillis,
            ListenerName listener,
            String source,
            @Nullable TokenName token) {}

    /// Where it goes, or why it does not.
    ///
    /// @param director null while none is chosen, or if all get a share
    public record Disposition(
            @Nullable ClusterName cluster,
            @Nullable ServiceName service,
            @Nullable DirectorName director,
            @Nullable RejectionCause cause,
            @Nullable String detail) {

        public static Disposition refused(RejectionCause cause, @Nullable String detail) {
            return new Disposition(null, null, null, cause, detail);
        }
    }

    /// @param line as in the access log's text format
    public record Logged(
            String line,
            @Nullable String contentType,
            @Nullable String contentEncoding,
            @Nullable String directorError) {}
}
