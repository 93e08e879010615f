package dev.usher.gateway.data.observability;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Exports spans in batches on a thread of the SDK, and counts what becomes of each. The SDK's own queue would drop
/// spans without a trace in our metrics, so the limit is applied here. *Thread-safe.*
final class SpanExportQueue implements SpanProcessor {
    static final int WAITING_MAX = 4096;

    private static final long EXPORT_TIMEOUT_SECONDS = 15;
    private static final Logger LOG = System.getLogger(SpanExportQueue.class.getName());

    private final URI endpoint;
    private final AtomicBoolean failing = new AtomicBoolean();
    private final SpanProcessor batches;
    private final AtomicInteger waiting = new AtomicInteger();
    private final LongAdder exported = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder dropped = new LongAdder();

    SpanExportQueue(SpanExporter exporter, URI endpoint) {
        this.endpoint = endpoint;
        this.batches = BatchSpanProcessor.builder(new CountingExporter(exporter))
                .setMaxQueueSize(WAITING_MAX)
                .setScheduleDelay(Duration.ofSeconds(1))
                .build();
    }

    Map<String, Long> counts() {
        return Map.of("exported", exported.sum(), "failed", failed.sum(), "dropped", dropped.sum());
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
        return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
        if (waiting.incrementAndGet() <= WAITING_MAX) {
            batches.onEnd(span);
        } else {
            waiting.decrementAndGet();
            dropped.increment();
        }
    }

    @Override
    public boolean isEndRequired() {
        return true;
    }

    @Override
    public CompletableResultCode shutdown() {
        return batches.shutdown();
    }

    private void logChange(boolean success, @Nullable Throwable failure) {
        boolean wasFailing = failing.getAndSet(!success);
        if (success && wasFailing) {
            LOG.log(Level.INFO, "tracing: {0} takes spans again", endpoint);
        } else if (!success && !wasFailing) {
            LOG.log(Level.WARNING, "tracing: spans for {0} are lost: {1}", endpoint, describe(failure));
        }
    }

    private static String describe(@Nullable Throwable failure) {
        if (failure == null) {
            return "no answer in time";
        }
        return failure.getCause() == null
                ? "it answered with an error status"
                : failure.getCause().toString();
    }

    private final class CountingExporter implements SpanExporter {
        private final SpanExporter exporter;

        CountingExporter(SpanExporter exporter) {
            this.exporter = exporter;
        }

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            int count = spans.size();
            // The exporter's own timeout does not cover a response that stalls after its head.
            var result = exporter.export(spans).join(EXPORT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            boolean success = result.isSuccess();
            waiting.addAndGet(-count);
            (success ? exported : failed).add(count);
            logChange(success, result.getFailureThrowable());
            return success ? CompletableResultCode.ofSuccess() : CompletableResultCode.ofFailure();
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }
}
