package dev.usher.gateway.core.status;

/// What this gateway relayed to a cluster or Director in one step of a [TrafficSeries]. *Immutable.*
///
/// @param requests exchanges that began; for a Director, attempts
/// @param failures those that ended with an error of gateway or Director, whenever they began
/// @param latencyP50Micros how long a Director took from a complete request to the start of its response; 0 if
/// there was no response
/// @param connections to Directors, at the end of the step
/// @param inFlight exchanges at the end of the step
public record TrafficStep(
        long requests, long failures, int latencyP50Micros, int latencyP99Micros, int connections, int inFlight) {
    public static final TrafficStep IDLE = new TrafficStep(0, 0, 0, 0, 0, 0);
}
