package dev.usher.gateway.control.api;

import static dev.usher.gateway.core.status.TrafficSeries.STEPS;

import dev.usher.gateway.core.status.TrafficSeries;
import dev.usher.gateway.core.status.TrafficStep;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renders a [TrafficSeries] for the management API; what was not measured is null.
final class TrafficJsonWriter {
    private static final int STEPS_PER_TREND_RATE = 6;

    private TrafficJsonWriter() {}

    static JsonObject series(TrafficSeries series) {
        return new JsonObject()
                .put("requests", column(series, TrafficStep::requests))
                .put("failures", column(series, TrafficStep::failures))
                .put("latency_p50_ms", column(series, step -> millis(step.latencyP50Micros())))
                .put("latency_p99_ms", column(series, step -> millis(step.latencyP99Micros())))
                .put("connections", column(series, TrafficStep::connections))
                .put("in_flight", column(series, TrafficStep::inFlight));
    }

    static JsonObject summary(TrafficSeries series) {
        var trend = new JsonArray();
        for (int from = 0; from < STEPS; from += STEPS_PER_TREND_RATE) {
            trend.add(rate(series, from, from + STEPS_PER_TREND_RATE));
        }
        return new JsonObject()
                .put("requests_per_second", rate(series, STEPS - 1, STEPS))
                .put(
                        "failures",
                        measured(series, 0, STEPS)
                                .mapToLong(TrafficStep::failures)
                                .sum())
                .put("trend", trend);
    }

    private static JsonArray column(TrafficSeries series, Function<TrafficStep, @Nullable Number> value) {
        var column = new JsonArray();
        for (int i = 0; i < STEPS; i++) {
            var step = series.step(i);
            column.add(step == null ? null : value.apply(step));
        }
        return column;
    }

    private static @Nullable Double millis(int micros) {
        return micros == 0 ? null : micros / 1000.0;
    }

    /// Requests a second, with two decimals.
    private static @Nullable Double rate(TrafficSeries series, int from, int to) {
        var mean = measured(series, from, to).mapToLong(TrafficStep::requests).average();
        return mean.isEmpty() ? null : Math.rint(100 * mean.getAsDouble() / TrafficSeries.STEP.toSeconds()) / 100;
    }

    private static Stream<TrafficStep> measured(TrafficSeries series, int from, int to) {
        return IntStream.range(from, to).boxed().flatMap(i -> Stream.ofNullable(series.step(i)));
    }
}
