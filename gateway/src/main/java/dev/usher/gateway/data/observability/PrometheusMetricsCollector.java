package dev.usher.gateway.data.observability;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.log.ProcessOutput;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.GaugeWriter;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.count.ExchangeMeters;
import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// Reads all counters for one scrape, and publishes them as named, labelled Prometheus metrics.
///
/// Names are written without the suffixes that the format adds: `_total` for counters, `_info` for infos.
/// *Confined to one thread.*
final class PrometheusMetricsCollector {

    private static final double[] BOUNDS_SECONDS = DoubleStream.concat(
                    ExchangeMeters.boundsNanos().mapToDouble(nanos -> nanos / 1e9),
                    DoubleStream.of(Double.POSITIVE_INFINITY))
            .toArray();

    /// Values of the `state` label in a Director's metrics.
    private static final List<String> DIRECTOR_STATES =
            List.of("unknown", "healthy", "slow", "ejected", "unhealthy", "draining", "disabled", "withdrawn");

    private static final Map<String, Count> COPY_OUTCOMES = Map.of(
            "offered",
            Count.RECEIVED,
            "copied",
            Count.RELAYED,
            "dropped",
            Count.DROPPED,
            "possibly_lost",
            Count.POSSIBLY_LOST,
            "possibly_duplicated",
            Count.POSSIBLY_DUPLICATED,
            "refused",
            Count.FAILED);

    private final GatewayMeters meters;
    private final List<MetricSnapshot.Builder<?>> metrics = new ArrayList<>();
    private final Map<String, Metric> gauges = new HashMap<>();

    PrometheusMetricsCollector(GatewayMeters meters) {
        this.meters = meters;
    }

    MetricSnapshots collect() {
        addListenerMetrics();
        UdpMetric.ALL.forEach(this::addUdpMetric);
        addExchangeMetrics();
        addLedgers();
        addSpoolMetrics();
        addDeviceMetrics();
        addDirectorMetrics();
        addClusterMetrics();
        addFallbackMetrics();
        addCopyMetrics();
        addStreamImbalances();
        var build =
                Labels.of("version", meters.version, "java", Runtime.version().toString());
        metrics.add(InfoSnapshot.builder()
                .name("usher_build")
                .help("Version of the gateway and of its Java runtime.")
                .dataPoint(InfoDataPointSnapshot.builder().labels(build).build()));
        var ends = gauge(GaugeWriter.CERTIFICATES, GaugeWriter.CERTIFICATES_HELP);
        var starts = gauge(GaugeWriter.CERTIFICATE_STARTS, GaugeWriter.CERTIFICATE_STARTS_HELP);
        meters.certificates.forEach((name, validity) -> {
            var labels = Labels.of("certificate", name);
            ends.add(validity.notAfter().getEpochSecond(), labels);
            starts.add(validity.notBefore().getEpochSecond(), labels);
        });
        var refused = gauge(
                "usher_tls_certificate_refused",
                "1 for a certificate that is refused for its dates, 0 for one in use.");
        certificateRefusals(meters).forEach((labels, value) -> refused.add(value, labels));
        var reloads = counter("usher_config_reloads", "Configuration reloads, by result.");
        reloads.add(meters.reloadsApplied.sum(), Labels.of("result", "applied"));
        reloads.add(meters.reloadsRejected.sum(), Labels.of("result", "refused"));
        var dropped = counter(
                "usher_access_log_dropped", "Access log lines dropped because the queue was full or writing failed.");
        dropped.add(meters.accessLogDropped.getAsLong(), Labels.EMPTY);
        counter("usher_process_log_dropped", "Process log lines dropped because the queue was full or writing failed.")
                .add(ProcessOutput.droppedLines(), Labels.EMPTY);
        gauge("usher_shedding_load", "1 while the gateway is overloaded and refuses part of its traffic, else 0.")
                .add(meters.sheddingLoad.getAsBoolean() ? 1 : 0, Labels.EMPTY);
        var spans = counter("usher_spans", "Sampled spans of requests, by what became of them.");
        meters.spanCounts.get().forEach((outcome, count) -> spans.add(count, Labels.of("outcome", outcome)));
        meters.controlPlaneGauges.accept(
                (name, help) -> (value, labels) -> gauge(name, help).add(value, Labels.of(labels)));
        return new MetricSnapshots(
                metrics.stream().map(MetricSnapshot.Builder::build).toList());
    }

    private void addListenerMetrics() {
        var connections = gauge("usher_listener_connections", "Open connections.");
        var accepted = counter("usher_connections", "Accepted connections, including those rejected afterwards.");
        var rejections =
                counter("usher_refused", "Connections and requests that were rejected or aborted, by cause code.");
        var handshakes = counter("usher_tls_handshakes", "Finished TLS handshakes with clients, by result.");
        var waiting = gauge("usher_tls_handshakes_waiting", "New TLS connections that wait for their turn.");
        var waited = counter("usher_tls_handshakes_wait_seconds", "Time that new TLS connections have waited.");
        meters.listeners.forEach((name, listener) -> {
            var labels = Labels.of("listener", name.value());
            // Read first: connections that open and close in between must not make the difference negative.
            long closed = listener.closed.sum();
            long opened = listener.opened.sum();
            connections.add(Math.max(0, opened - closed), labels);
            accepted.add(opened, labels);
            for (var cause : RejectionCause.values()) {
                rejections.add(listener.counts.rejections(cause), labels.add("reason", cause.code()));
            }
            handshakes.add(listener.handshakesSucceeded.sum(), labels.add("result", "ok"));
            handshakes.add(listener.handshakesFailed.sum(), labels.add("result", "failed"));
            waiting.add(Math.max(0, listener.handshakesWaiting.sum()), labels);
            waited.add(listener.handshakeWaitSeconds.sum(), labels);
        });
    }

    private void addUdpMetric(UdpMetric udp) {
        var metric = udp.isCounter() ? counter(udp.name(), udp.help()) : gauge(udp.name(), udp.help());
        meters.listeners.forEach((name, listener) -> {
            var counters = listener.datagrams;
            if (counters != null) {
                metric.add(udp.value().applyAsLong(counters), Labels.of("listener", name.value()));
            }
        });
    }

    private void addExchangeMetrics() {
        var requests =
                counter("usher_requests", "Finished requests, by class of HTTP status; none if no status was sent.");
        var fates = counter("usher_request_outcomes", "Finished requests, by what became of their data.");
        var grpcCalls = counter(
                "usher_grpc_calls", "Finished gRPC calls by status, including those that the gateway rejected.");
        var bytes = counter("usher_bytes", "Bytes from clients (in) and to them (out); by HTTP those of the bodies.");
        var frames = counter("usher_frames", "Syslog messages and datagrams, by what happened to them.");
        var discarded =
                counter("usher_frames_discarded_bytes", "Bytes of syslog that were read and are in no message.");
        var durations = HistogramSnapshot.builder()
                .name("usher_request_duration_seconds")
                .help("Time from the first byte of a request to the last byte of its response.");
        metrics.add(durations);
        var spans = counter("usher_trace_spans", "Spans of trace exports that were split, by what happened to them.");
        var duplicatedSpans = counter(
                "usher_trace_spans_possibly_duplicated",
                "Spans that are sent again although a Director may have them.");
        var unsplitExports = counter(
                "usher_trace_exports_not_split", "Trace exports that the gateway could not read, and a Director took.");
        var retriesByCluster = new HashMap<String, Long>();
        for (var listener : meters.listeners.entrySet()) {
            var listenerLabels = Labels.of("listener", listener.getKey().value());
            long bytesIn = 0;
            long bytesOut = 0;
            for (var cluster : listener.getValue().byCluster.entrySet()) {
                var exchanges = cluster.getValue();
                var labels = listenerLabels.add("cluster", cluster.getKey());
                for (int i = 0; i < ExchangeMeters.STATUS_CLASSES.size(); i++) {
                    requests.add(
                            exchanges.requests[i].sum(),
                            labels.add("code_class", ExchangeMeters.STATUS_CLASSES.get(i)));
                }
                exchanges.grpcCalls.forEach((status, calls) -> {
                    if (calls.sum() > 0) {
                        grpcCalls.add(calls.sum(), labels.add("grpc_status", status.name()));
                    }
                });
                exchanges.fates.forEach((fate, count) ->
                        fates.add(count.sum(), labels.add("outcome", fate.name().toLowerCase(Locale.ROOT))));
                if (exchanges.splitExports.sum() > 0) {
                    spans.add(exchanges.deliveredSpans.sum(), labels.add("outcome", "delivered"));
                    spans.add(exchanges.rejectedSpans.sum(), labels.add("outcome", "rejected"));
                    spans.add(exchanges.undeliveredSpans.sum(), labels.add("outcome", "undelivered"));
                    duplicatedSpans.add(exchanges.possiblyDuplicatedSpans.sum(), labels);
                    unsplitExports.add(exchanges.unsplitExports.sum(), labels);
                }
                var counts = Stream.of(exchanges.durations).mapToLong(LongAdder::sum);
                durations.dataPoint(HistogramDataPointSnapshot.builder()
                        .labels(labels)
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_SECONDS, counts.toArray()))
                        .sum(exchanges.totalNanos.sum() / 1e9)
                        .build());
                bytesIn += exchanges.bytesIn.sum();
                bytesOut += exchanges.bytesOut.sum();
                retriesByCluster.merge(cluster.getKey(), exchanges.retries.sum(), Long::sum);
            }
            var messages = listener.getValue().counts;
            if (listener.getValue().servesDevices()) {
                bytesIn += messages.total(Count.BYTES_IN);
                bytesOut += messages.total(Count.BYTES_OUT);
                addFrames(frames, messages, listenerLabels);
                discarded.add(messages.total(Count.DISCARDED_BYTES), listenerLabels);
            }
            bytes.add(bytesIn, listenerLabels.add("direction", "in"));
            bytes.add(bytesOut, listenerLabels.add("direction", "out"));
        }
        retriesByCluster.remove(ListenerMeters.UNROUTED);
        var retries = counter("usher_retries", "Retries of requests on another Director.");
        retriesByCluster.forEach((cluster, count) -> retries.add(count, Labels.of("cluster", cluster)));
    }

    private static void addFrames(Metric frames, ListenerCounts messages, Labels listener) {
        for (var outcome : Count.OF_MESSAGES) {
            frames.add(
                    messages.total(outcome),
                    listener.add("direction", "in")
                            .add("outcome", outcome.name().toLowerCase(Locale.ROOT)));
        }
    }

    private void addLedgers() {
        var terms = gauge(
                "usher_ledger_messages",
                "Messages of a listener: received = confirmed + waiting + spooled + dropped in every scrape."
                        + " The term waiting counts all unconfirmed messages in memory, delivered or not.");
        var throttled =
                counter("usher_frames_throttled_seconds", "Time for which rates have held syslog connections back.");
        meters.messageCounters().forEach((name, counters) -> {
            var labels = Labels.of("listener", name.value());
            throttled.add(counters.total(Count.THROTTLED_MICROS) / 1e6, labels);
            var balance = counters.balance();
            terms.add(balance.received(), labels.add("term", "received"));
            terms.add(balance.confirmed(), labels.add("term", "confirmed"));
            terms.add(balance.waiting(), labels.add("term", "waiting"));
            terms.add(balance.spooled(), labels.add("term", "spooled"));
            terms.add(balance.dropped(), labels.add("term", "dropped"));
        });
    }

    private void addSpoolMetrics() {
        var spools = meters.spools.get();
        for (var each : SpoolMetric.all(meters.spoolEpochMillis.getAsLong())) {
            var metric = each.isCounter() ? counter(each.name(), each.help()) : gauge(each.name(), each.help());
            for (var spool : spools) {
                metric.add(
                        each.value().applyAsLong(spool),
                        Labels.of("listener", spool.listener().value(), "folder", spool.folder()));
            }
        }
    }

    private void addDeviceMetrics() {
        var seen = gauge("usher_devices_seen", "Source addresses of which a listener has an account.");
        var silent = gauge("usher_devices_silent", "Those of them that have sent nothing for much longer than usual.");
        var notTracked =
                counter("usher_devices_not_tracked", "Connections and sessions for whose account there was no room.");
        var replaced = counter("usher_devices_replaced", "Accounts that were given up to make room for another.");
        meters.listeners.forEach((name, listener) -> {
            if (listener.servesDevices()) {
                var labels = Labels.of("listener", name.value());
                var accounts = meters.deviceAccounts().read(name);
                seen.add(accounts.devices().size(), labels);
                silent.add(
                        accounts.devices().stream().filter(DeviceStatus::silent).count(), labels);
                notTracked.add(accounts.notTracked(), labels);
                replaced.add(accounts.replaced(), labels);
            }
        });
    }

    private void addDirectorMetrics() {
        var states = gauge("usher_director_state", "1 for the current state of a Director, 0 for the others.");
        var weights =
                gauge("usher_director_weight", "Weight in force of a Director; 0 while it gets no new exchanges.");
        var inPanic = new HashMap<ClusterName, Boolean>();
        for (var status : meters.directorStatuses.get()) {
            inPanic.merge(status.cluster(), status.servesWhileSlow(), Boolean::logicalOr);
            weights.add(
                    status.rotation().weight(),
                    labels(status.cluster()).add("director", status.director().value()));
        }
        var panic =
                gauge("usher_cluster_panic", "1 while slow Directors get traffic because too few are well, else 0.");
        inPanic.forEach((cluster, slowServe) -> panic.add(slowServe ? 1 : 0, labels(cluster)));
        var lookups = gauge(
                "usher_director_lookup_failing", "1 while the host name of a Director cannot be resolved, else 0.");
        var inFlight = gauge("usher_director_in_flight", "Exchanges in flight at a Director.");
        var requests = counter(
                "usher_director_requests",
                "Finished exchanges with a Director, by whether the Director failed, refused or rejected them.");
        for (var director : meters.snapshots.current().directors()) {
            var state = meters.directorStates.of(director);
            var labels =
                    labels(director.cluster()).add("director", director.name().value());
            var current = label(director, state);
            for (var label : DIRECTOR_STATES) {
                states.add(label.equals(current) ? 1 : 0, labels.add("state", label));
            }
            lookups.add(HostLookup.of(director.address()).problem() == null ? 0 : 1, labels);
            inFlight.add(state.inFlight(), labels);
            requests.add(state.successes(), labels.add("outcome", "ok"));
            requests.add(state.failures(), labels.add("outcome", "failed"));
        }
    }

    /// Why a Director is out of rotation, if an operator or its sidecar took it out; else its health.
    private static String label(Director director, DirectorRuntimeState state) {
        return switch (director.eligibility()) {
            case DRAINING -> "draining";
            case DISABLED -> "disabled";
            case WITHDRAWN_BY_SIDECAR -> "withdrawn";
            case ELIGIBLE -> state.healthStatus().health().label();
        };
    }

    private void addCopyMetrics() {
        var copies = counter("usher_copies", "Messages, datagrams and requests for a copy_to, by outcome.");
        meters.listeners.forEach((name, listener) -> listener.copies.forEach((target, counters) -> {
            var labels = labels(target.cluster())
                    .add("service", target.service().value())
                    .add("listener", name.value());
            COPY_OUTCOMES.forEach(
                    (outcome, count) -> copies.add(counters.total(count), labels.add("outcome", outcome)));
        }));
    }

    private void addFallbackMetrics() {
        var active = gauge("usher_fallback_active", "1 while the traffic for a service goes to its fallback, else 0.");
        var switches = counter("usher_fallback_switches", "Switches from a service to its fallback.");
        var failing = new HashMap<ServiceTarget, Boolean>();
        meters.fallbacks.forEach((services, state) -> {
            state.forEachService((service, failure) -> failing.merge(service, failure != null, Boolean::logicalOr));
            var labels = labels(services.first().cluster())
                    .add("service", services.first().service().value())
                    .add("fallback", services.fallback().toString());
            active.add(state.isActive() ? 1 : 0, labels);
            switches.add(state.activations(), labels);
        });
        var gauge = gauge("usher_service_failing", "1 while a service fails nearly every request, else 0.");
        failing.forEach((target, fails) -> gauge.add(
                fails ? 1 : 0,
                labels(target.cluster()).add("service", target.service().value())));
    }

    private void addClusterMetrics() {
        var unknownClusters = gauge(
                "usher_route_unknown_cluster",
                "1 for each cluster that a listener's routes name and that does not exist.");
        meters.snapshots
                .current()
                .unknownClusters()
                .forEach((listener, clusters) -> clusters.forEach(
                        cluster -> unknownClusters.add(1, labels(cluster).add("listener", listener.value()))));
        var rosterRejections = counter(
                "usher_roster_refused",
                "Mesh peers and roster entries that were rejected when a cluster's roster was read, by reason.");
        meters.rosterRejections
                .get()
                .forEach((cluster, reasons) -> reasons.forEach((reason, count) ->
                        rosterRejections.add(count, labels(cluster).add("reason", reason))));
    }

    private void addStreamImbalances() {
        var gauge = GaugeSnapshot.builder()
                .name("usher_stream_imbalance_ratio")
                .help("Long-lived streams of the most loaded Director in rotation, divided by its fair share.");
        metrics.add(gauge);
        for (var imbalance : meters.streamImbalances) {
            var labels = labels(imbalance.cluster())
                    .add("service", imbalance.service().value());
            gauge.dataPoint(new GaugeDataPointSnapshot(imbalance.ratio(), labels, null));
        }
    }

    private static Labels labels(ClusterName cluster) {
        return Labels.of("cluster", cluster.value());
    }

    private Metric counter(String name, String help) {
        var counter = CounterSnapshot.builder().name(name).help(help);
        metrics.add(counter);
        return (value, labels) -> counter.dataPoint(new CounterDataPointSnapshot(value.doubleValue(), labels, null, 0));
    }

    private Metric gauge(String name, String help) {
        return gauges.computeIfAbsent(name, _ -> newGauge(name, help));
    }

    private Metric newGauge(String name, String help) {
        var gauge = GaugeSnapshot.builder().name(name).help(help);
        metrics.add(gauge);
        return (value, labels) -> gauge.dataPoint(new GaugeDataPointSnapshot(value.doubleValue(), labels, null));
    }

    /// One metric of the scrape. Counts stay below 2^53, so that a double holds them exactly.
    private interface Metric {
        void add(Number value, Labels labels);
    }

    /// Several listeners may refuse the same file, which is one series.
    private static Map<Labels, Integer> certificateRefusals(GatewayMeters meters) {
        var series = new HashMap<Labels, Integer>();
        meters.certificates.forEach((name, validity) -> series.put(withDates(name, validity), 0));
        Stream.concat(meters.refusedRenewals.stream(), meters.refusedInConfiguration.stream())
                .forEach(each -> series.put(withDates(each.source(), each.validity()), 1));
        return series;
    }

    private static Labels withDates(String certificate, ValidityPeriod validity) {
        return Labels.of(
                "certificate",
                certificate,
                "not_before",
                validity.notBefore().toString(),
                "not_after",
                validity.notAfter().toString());
    }
}
