package dev.usher.gateway.data.delivery.spool;

/// A time in which one process wrote segments, and its wall clock was not set. Times of arrival can be compared only
/// within a run.
///
/// @param generation stands for the process
/// @param number the upper half of its segments' numbers
public record ClockRun(long generation, long number) {
    static final int SEGMENT_BITS = 24;

    static ClockRun of(SegmentName name) {
        return new ClockRun(name.generation(), name.number() >>> SEGMENT_BITS);
    }
}
