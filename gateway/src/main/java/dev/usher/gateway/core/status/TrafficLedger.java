package dev.usher.gateway.core.status;

/// What happened to the authorised exchanges of one cluster in a period of time. *Immutable.*
///
/// @param requestsIn exchanges that began, other than streams
/// @param streamsIn WebSockets and gRPC calls that began
/// @param handedOver exchanges that a Director answered to their end, or whose WebSocket both sides closed
/// @param failed exchanges that the gateway ended with an error, and those that a Director answered with 5xx
/// @param retried attempts at another Director
/// @param possiblyDuplicated attempts that broke off after data was sent, so that a Director may have what the
/// gateway or the Agent sends again
/// @param longestWaitMillis the longest time from a complete request to the start of its response
public record TrafficLedger(
        long requestsIn,
        long streamsIn,
        long handedOver,
        long failed,
        long retried,
        long possiblyDuplicated,
        long longestWaitMillis) {
    public static final TrafficLedger EMPTY = new TrafficLedger(0, 0, 0, 0, 0, 0, 0);

    public TrafficLedger plus(TrafficLedger other) {
        return new TrafficLedger(
                requestsIn + other.requestsIn,
                streamsIn + other.streamsIn,
                handedOver + other.handedOver,
                failed + other.failed,
                retried + other.retried,
                possiblyDuplicated + other.possiblyDuplicated,
                Math.max(longestWaitMillis, other.longestWaitMillis));
    }
}
