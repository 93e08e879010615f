package dev.usher.gateway.data.delivery.tcp;

/// With whose messages a batch may share a connection to its Director. *Immutable.*
///
/// @param group tells apart the backlogs of a shared connection that keeps breaking; else 0
record TrafficClass(Kind kind, boolean countsOctets, long group) {

    enum Kind {
        QUIET(2),
        /// So that a replay delays no live message.
        REPLAYED(2),
        /// Each has a connection of its own, up to the limit.
        BUSY(4),
        /// Senders of messages at which a Director may close the connection, although they have a priority.
        UNUSUAL(2),
        /// UDP sources and replayed ones without any priority. Each has a connection of its own, up to the limit.
        WITHOUT_PRIORITY(4),
        ALONE(0);

        /// For each listener, Director and framing.
        final int connectionsMax;

        Kind(int connectionsMax) {
            this.connectionsMax = connectionsMax;
        }
    }

    boolean isAlone() {
        return kind == Kind.ALONE;
    }

    /// Whether a connection that was chosen for this traffic class may also carry a batch for `next`.
    boolean admits(TrafficClass next) {
        boolean calmedDown =
                (kind == Kind.BUSY || kind == Kind.UNUSUAL) && (next.kind == Kind.QUIET || next.kind == Kind.REPLAYED);
        return countsOctets == next.countsOctets && (kind == next.kind || isAlone() || calmedDown);
    }
}
