package dev.usher.benchmarks.scenario;

import io.vertx.core.json.JsonObject;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// What became of the messages of one sender. *Immutable.*
///
/// @param failed the sender saw an error, whether or not the message arrived
/// @param lost the sender saw no error, and the message did not arrive
/// @param duplicated arrivals after the first one of a message
record MessageCounts(int sent, int failed, int lost, int duplicated) {

    /// Counts the sequence numbers from `from` to below `to`.
    static MessageCounts of(int from, int to, IntPredicate failed, IntUnaryOperator arrivals) {
        return new MessageCounts(
                to - from,
                (int) IntStream.range(from, to).filter(failed).count(),
                (int) IntStream.range(from, to)
                        .filter(failed.negate())
                        .map(arrivals)
                        .filter(copies -> copies == 0)
                        .count(),
                IntStream.range(from, to)
                        .map(arrivals)
                        .map(copies -> Math.max(0, copies - 1))
                        .sum());
    }

    static MessageCounts fromJson(JsonObject json) {
        return new MessageCounts(
                json.getInteger("sent"),
                json.getInteger("failed"),
                json.getInteger("lost"),
                json.getInteger("duplicated"));
    }

    String cell() {
        return failed + " / " + lost + " / " + duplicated;
    }

    JsonObject json() {
        return new JsonObject()
                .put("sent", sent)
                .put("failed", failed)
                .put("lost", lost)
                .put("duplicated", duplicated);
    }
}
