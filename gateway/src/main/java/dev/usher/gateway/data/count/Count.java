package dev.usher.gateway.data.count;

import java.util.List;

/// What [Totals] add up. A message is a syslog message or a datagram, and for a copy also a request.
public enum Count {
    /// Each message is received once; the other counts come on top of that.
    RECEIVED,
    /// Written to a Director for the first time.
    RELAYED,
    /// Written again, as the Director that had it may not have read it.
    POSSIBLY_DUPLICATED,
    /// Written to a Director that may not have read it, and not written again.
    POSSIBLY_LOST,
    /// Accepted, but written to no Director.
    DROPPED,
    /// Relayed without its end.
    TRUNCATED,

    /// Left from memory to a Director, with or without a confirmation.
    SETTLED,
    /// Taken back into memory from a Director that has failed.
    RECALLED,
    /// The part of [#DROPPED] that was not in the spool.
    DROPPED_FROM_MEMORY,
    SPOOLED,
    /// Found in the spool, where an earlier process had left it.
    ADOPTED,
    /// Removed from the spool after its replay.
    REPLAYED,
    /// The part of [#DROPPED] that could not be read from the spool, or was deleted there.
    DAMAGED,

    BYTES_IN,
    BYTES_OUT,
    /// Bytes of syslog over TCP that were read and are in no message.
    DISCARDED_BYTES,
    /// For how long the rates of their sources have held connections back.
    THROTTLED_MICROS,

    /// This and the following counts are those of a [TrafficLedger].
    REQUESTS_IN,
    STREAMS_IN,
    /// Connections with framing, which are not among [#STREAMS_IN].
    SYSLOG_STREAMS_IN,
    HANDED_OVER,
    FAILED,
    RETRIED,
    BROKEN_ATTEMPTS;

    /// Their names are in metrics, and in the protocol of a takeover.
    public static final List<Count> OF_MESSAGES =
            List.of(RECEIVED, RELAYED, POSSIBLY_DUPLICATED, POSSIBLY_LOST, DROPPED, TRUNCATED);
}
