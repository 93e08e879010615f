package dev.usher.gateway.data.director;

import org.jspecify.annotations.Nullable;

/// Says what it means when one endpoint closes a connection that has carried syslog.
///
/// A syslog server closes a connection when it has read the end. But so does a proxy without its collector, and a
/// server that is being stopped. *Thread-safe.*
public interface CloseJudge {

    /// Takes each close in order for a confirmation. It serves a data plane that checks no health.
    CloseJudge TRUSTING = new CloseJudge() {
        private final Status status = new Status(Phase.PROVEN, Manner.IN_ORDER, false, false, false, Long.MAX_VALUE);

        @Override
        public Status status() {
            return status;
        }

        @Override
        public void onOpen(Connection connection) {}

        @Override
        public boolean mayAsk(Connection connection, Runnable onAnswer) {
            return true;
        }

        @Override
        public Ruling judge(Connection connection, Close close) {
            return close.reset() || connection.askedNanos() == null ? Ruling.BROKEN : Ruling.CONFIRMED;
        }
    };

    /// What is known of the collector behind the endpoint.
    enum Phase {
        UNPROVEN,
        PROVEN,
        /// The collector was gone a moment ago.
        RECOVERING,
        /// The endpoint accepts connections, and shows no collector. It stays ejected meanwhile.
        FAILING
    }

    /// How the endpoint ends an empty connection, and so what is normal for it.
    enum Manner {
        IN_ORDER,
        /// So slowly that each confirmation delays messages noticeably.
        LATE,
        /// By a reset, which does not show whether it has read everything.
        RESET,
        /// Not at all, which only `resend: off` accepts.
        NEVER,
        /// It serves one connection at a time, so that no other connection can vouch for a close.
        ONE_AT_A_TIME
    }

    /// @param silent whether the endpoint has left a question unanswered for a second longer than usual
    /// @param crowded whether it has lately rejected a connection before its first message, as at a connection
    /// @param lagging whether a close has lately taken longer than usual
    /// @param askByNanos the age by which a connection has to be confirmed, before the endpoint ends it
    record Status(Phase phase, Manner manner, boolean silent, boolean crowded, boolean lagging, long askByNanos) {

        /// Whether later messages need not wait for a close, as the endpoint keeps up and is only slow to close.
        public boolean mayBePassed() {
            return manner == Manner.LATE && !lagging;
        }
    }

    /// A connection with messages.
    ///
    /// @param full whether further messages wait for its end
    /// @param riskNanos when it last carried a message that the endpoint may reject; else null
    /// @param askedNanos when the gateway ended its output; null until then
    /// @param mustClose false with `resend: off`, where a Director need not close connections
    record Connection(
            long openedNanos,
            long connectedNanos,
            long lastWriteNanos,
            long bytes,
            boolean full,
            @Nullable Long riskNanos,
            @Nullable Long askedNanos,
            boolean mustClose) {}

    /// @param delayNanos the time for which the gateway has waited for it, without the gateway's own pauses
    record Close(long nanos, long delayNanos, boolean reset) {}

    enum Ruling {
        CONFIRMED,
        /// The judge cannot tell yet, and has to be asked again.
        PENDING,
        /// The close may have had another reason, so the messages have to be sent again.
        DOUBTED,
        /// The same, and the messages may be that reason.
        BROKEN
    }

    Status status();

    /// To be called with each periodic run until the endpoint has closed `connection`.
    void onOpen(Connection connection);

    /// Whether a close would mean something if the gateway ended the output of `connection` now.
    ///
    /// @param onAnswer may be run once, on any thread, when it is worth asking again; it must only schedule work
    boolean mayAsk(Connection connection, Runnable onAnswer);

    Ruling judge(Connection connection, Close close);
}
