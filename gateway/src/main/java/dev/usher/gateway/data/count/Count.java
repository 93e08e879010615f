package dev.usher.gateway.data.count;

import java.util.List;

/// The kinds of counts that [Totals] add up. A message is a syslog message or a datagram; for the copies of
/// `copy_to`, a request is a message too.
public enum Count {
    /// Messages that were received. Each is counted here once, and again under the counts that say what became
    /// of it.
    RECEIVED,
    /// Messages that were written to a Director for the first time.
    RELAYED,
    /// Messages that were written again, because the Director that got them first may not have read them.
    POSSIBLY_DUPLICATED,
    /// Messages that were written to a Director that may not have read them, and were not written again. The
    /// metrics add one for each Device that has written on after a half-close until its connection was reset.
    POSSIBLY_LOST,
    /// One message for each Device that was quiet after a half-close until its connection was reset. Such a Device
    /// loses its next message only if it does not look at its connection before it writes.
    NEXT_POSSIBLY_LOST,
    /// Messages that were accepted and then given up undelivered: they reached no Director, or a Director
    /// rejected them for good.
    DROPPED,
    /// Messages that were relayed with their end cut off.
    TRUNCATED,

    /// Messages that were written to a Director and are no longer kept in memory, with or without a
    /// confirmation.
    SETTLED,
    /// Settled messages that were taken back to be sent again, because their Director has failed.
    RECALLED,
    /// The messages among [#DROPPED] that were dropped from memory and not from the spool.
    DROPPED_FROM_MEMORY,
    SPOOLED,
    /// Messages that were found in the spool, where an earlier process had left them.
    ADOPTED,
    /// Messages that were removed from the spool after their replay.
    REPLAYED,
    /// The messages among [#DROPPED] that could not be read from the spool, or were deleted there.
    DAMAGED,

    BYTES_IN,
    BYTES_OUT,
    /// Bytes of syslog over TCP that were read but belong to no message.
    DISCARDED_BYTES,
    /// The time, in microseconds, for which the rate limits of their sources have held connections back.
    THROTTLED_MICROS,

    /// HTTP requests that have begun, other than gRPC calls and WebSocket upgrades, which count as
    /// [#STREAMS_IN]. This and the following counts feed a [TrafficLedger].
    REQUESTS_IN,
    STREAMS_IN,
    /// Syslog connections that have begun. They are not included in [#STREAMS_IN].
    SYSLOG_STREAMS_IN,
    HANDED_OVER,
    FAILED,
    RETRIED,
    BROKEN_ATTEMPTS;

    /// The counts that say what happened to messages. Do not rename them: their names appear in metrics and in
    /// the protocol of a takeover.
    public static final List<Count> OF_MESSAGES =
            List.of(RECEIVED, RELAYED, POSSIBLY_DUPLICATED, POSSIBLY_LOST, NEXT_POSSIBLY_LOST, DROPPED, TRUNCATED);
}
