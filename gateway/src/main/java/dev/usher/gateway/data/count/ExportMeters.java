package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.ExportCounts;
import dev.usher.gateway.core.exchange.ResourceCounts;
import dev.usher.gateway.core.exchange.SpanCounts;
import dev.usher.gateway.core.exchange.StrayResources;
import dev.usher.gateway.core.exchange.WholeExportCounts;
import dev.usher.gateway.core.status.MetricWriter;
import java.util.concurrent.atomic.LongAdder;

/// Counts what becomes of the OTLP exports of one listener for one cluster. The metrics for splitting by trace, and
/// those for splitting by resource, appear with the first export that is split that way. The rejected records appear
/// with the first of them at the latest. *Thread-safe.*
final class ExportMeters {
    private final Totals byTrace = new Totals();
    private final Totals byResource = new Totals();
    private final LongAdder rejectedRecords = new LongAdder();
    private final LongAdder relayedExports = new LongAdder();
    private final LongAdder straysOfOwnTenant = new LongAdder();
    private final LongAdder straysRejected = new LongAdder();

    /// The counters for one way of splitting exports. For splitting by trace, the outcomes and the possible
    /// duplicates count spans. For splitting by resource, the outcomes count resources, and the possible
    /// duplicates count parts.
    private static final class Totals {
        final LongAdder exports = new LongAdder();
        final LongAdder delivered = new LongAdder();
        final LongAdder rejected = new LongAdder();
        final LongAdder undelivered = new LongAdder();
        final LongAdder possiblyDuplicated = new LongAdder();
        final LongAdder unsplit = new LongAdder();

        void add(ExportCounts export, long taken, long refused, long left, long duplicates) {
            exports.increment();
            delivered.add(taken);
            rejected.add(refused);
            undelivered.add(left);
            possiblyDuplicated.add(duplicates);
            unsplit.add(export.takenUnsplit() ? 1 : 0);
        }

        void writeOutcomes(String name, String help, String listener, String cluster, MetricWriter out) {
            var counter = out.counter(name, help);
            counter.add(delivered.sum(), "listener", listener, "cluster", cluster, "outcome", "delivered");
            counter.add(rejected.sum(), "listener", listener, "cluster", cluster, "outcome", "rejected");
            counter.add(undelivered.sum(), "listener", listener, "cluster", cluster, "outcome", "undelivered");
        }
    }

    void add(ExportCounts export) {
        switch (export) {
            case SpanCounts spans -> {
                byTrace.add(
                        spans, spans.delivered(), spans.rejected(), spans.undelivered(), spans.possiblyDuplicated());
                addRejected(spans.rejected());
            }
            case WholeExportCounts whole -> addRejected(whole.rejectedRecords());
            case ResourceCounts resources -> {
                byResource.add(
                        resources,
                        resources.delivered(),
                        resources.rejected(),
                        resources.undelivered(),
                        resources.possiblyDuplicatedParts());
                addRejected(resources.rejectedRecords());
            }
        }
    }

    void add(StrayResources strays) {
        relayedExports.increment();
        straysOfOwnTenant.add(strays.ofOwnTenant());
        straysRejected.add(strays.rejected());
    }

    /// Adds a number that a Director has stated. It is capped, so that a wrong one cannot overflow the counter.
    private void addRejected(long records) {
        rejectedRecords.add(Math.min(records, Integer.MAX_VALUE));
    }

    void writeMetrics(String listener, String cluster, MetricWriter out) {
        if (byTrace.exports.sum() > 0) {
            writeTraces(listener, cluster, out);
        }
        if (byResource.exports.sum() > 0) {
            writeResources(listener, cluster, out);
        }
        if (relayedExports.sum() > 0) {
            var strays = out.counter(
                    "usher_otlp_stray_resources", "Resources of relays that named no tenant which the token allows.");
            strays.add(straysOfOwnTenant.sum(), "listener", listener, "cluster", cluster, "outcome", "own_tenant");
            strays.add(straysRejected.sum(), "listener", listener, "cluster", cluster, "outcome", "rejected");
        }
        if (byResource.exports.sum() > 0 || rejectedRecords.sum() > 0) {
            out.counter("usher_otlp_records_rejected", "Spans, log records and data points that were refused for good.")
                    .add(rejectedRecords.sum(), "listener", listener, "cluster", cluster);
        }
    }

    private void writeTraces(String listener, String cluster, MetricWriter out) {
        byTrace.writeOutcomes(
                "usher_trace_spans",
                "Spans of trace exports that were split, by what happened to them.",
                listener,
                cluster,
                out);
        out.counter(
                        "usher_trace_spans_possibly_duplicated",
                        "Spans that are sent again although a Director may have them.")
                .add(byTrace.possiblyDuplicated.sum(), "listener", listener, "cluster", cluster);
        out.counter(
                        "usher_trace_exports_not_split",
                        "Trace exports that the gateway could not read, and a Director took.")
                .add(byTrace.unsplit.sum(), "listener", listener, "cluster", cluster);
    }

    private void writeResources(String listener, String cluster, MetricWriter out) {
        byResource.writeOutcomes(
                "usher_otlp_resources",
                "Resources of exports that were split by resource or by tenant, by what happened to them.",
                listener,
                cluster,
                out);
        out.counter(
                        "usher_otlp_parts_possibly_duplicated",
                        "Parts of exports that are sent again although a Director may have them.")
                .add(byResource.possiblyDuplicated.sum(), "listener", listener, "cluster", cluster);
        out.counter(
                        "usher_otlp_exports_not_split",
                        "Exports whose resources the gateway could not read, and that a Director took.")
                .add(byResource.unsplit.sum(), "listener", listener, "cluster", cluster);
    }
}
