package dev.usher.gateway.data.upstream;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.IngestRequests;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.TenantRate;
import dev.usher.gateway.data.policy.FairShare;
import dev.usher.gateway.data.policy.FairShare.Admission;
import dev.usher.gateway.data.policy.FairShare.Answer;
import dev.usher.gateway.data.policy.FairShareFindings;
import dev.usher.gateway.data.policy.Tenant;
import dev.usher.gateway.data.relay.http.exchange.FurtherOffers;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Applies `balancing.fair_share` to the uploads of all HTTP listeners.
///
/// Only a cluster whose Directors have lately refused requests has a [FairShare]. A request for any other cluster costs
/// two look-ups in a map that is usually empty, and no lock, allocation or write. *Thread-safe.*
public final class FairShares implements MetricSource {
    /// The protocols whose senders repeat a request after 503 or UNAVAILABLE, so that the gateway may do it too.
    private static final List<IngestProtocol> REPEATABLE = Stream.of(IngestProtocol.values())
            .filter(each -> each != IngestProtocol.OTEL_ARROW)
            .toList();

    private final Map<ClusterName, FairShare> clusters = new ConcurrentHashMap<>();
    private final Ticker ticker;

    public FairShares(Ticker ticker) {
        this.ticker = ticker;
    }

    /// Returns whether an authorised request may go to a Director now, or false if its tenant is over its fair
    /// share. A light tenant's request or part gets its [FurtherOffers].
    public boolean admit(HttpExchange exchange) {
        var routed = exchange.authenticated().routed();
        var share = clusters.get(routed.cluster().name());
        if (share == null || !takesPart(exchange)) {
            return true;
        }
        var sender = senderOf(exchange);
        var admission = share.admit(sender, exchange.eventNanos());
        var request = exchange.requestHead();
        if (admission == Admission.LIGHT
                && IngestRequests.matches(request, REPEATABLE, routed.strippedPrefix())
                && !request.authenticatesConnection()) {
            exchange.furtherOffers = new FurtherOffers(
                    FairShare::pauseAfter, () -> share.onAnswer(sender, Answer.REFUSED, -1, exchange.eventNanos()));
        }
        return admission != Admission.HELD_BACK;
    }

    private static boolean takesPart(HttpExchange exchange) {
        return exchange.authenticated().routed().cluster().balancing().fairShare()
                && exchange.requestHead().isUpload();
    }

    private static FairShare.Sender senderOf(HttpExchange exchange) {
        var routed = exchange.authenticated().routed();
        var request = exchange.requestHead();
        long signal = HashKeys.of(request.bytes, request.pathStart, request.pathEnd)
                + routed.service().hashCode();
        return new FairShare.Sender(Tenant.of(exchange.authenticated()), signal, routed.source());
    }

    /// Records the end of an authorised upload in its cluster's [FairShare], and ignores other requests. A
    /// Director's refusal for lack of room starts the measuring of the cluster.
    public void onEnded(HttpExchange exchange) {
        var cluster = exchange.authenticated().routed().cluster().name();
        var outcome = exchange.summary().outcome();
        var share = clusters.get(cluster);
        if ((share == null && !outcome.reportsNoRoom()) || !takesPart(exchange)) {
            return;
        }
        long nowNanos = exchange.eventNanos();
        boolean stream = exchange.client().hasSeveralGrpcMessages();
        if (stream || outcome.reportsNoRoom() || isTaken(exchange, outcome)) {
            var answer = stream ? Answer.STREAM : outcome.reportsNoRoom() ? Answer.REFUSED : Answer.TAKEN;
            (share == null ? clusters.computeIfAbsent(cluster, _ -> new FairShare(nowNanos)) : share)
                    .onAnswer(senderOf(exchange), answer, exchange.client().receivedBytes(), nowNanos);
        }
    }

    /// Whether a request counts as taken by a Director. One that the Director has rejected as faulty counts too,
    /// because it has used the Director's capacity. A rejected gRPC call does not, as it may have begun a stream.
    private static boolean isTaken(HttpExchange exchange, ExchangeOutcome outcome) {
        return exchange.requestHead().isGrpc
                ? outcome == ExchangeOutcome.ACCEPTED || outcome == ExchangeOutcome.PARTLY_REJECTED
                : outcome.fault != ExchangeOutcome.Fault.DIRECTOR && outcome.fate != ExchangeOutcome.Fate.REFUSED;
    }

    /// Forgets the clusters whose Directors refuse nothing any more. To be called about once a second.
    public void removeEnded() {
        long nowNanos = ticker.nanos();
        clusters.values().removeIf(each -> each.isOver(nowNanos));
    }

    /// Returns one note for each cluster that holds tenants back, which names them.
    public List<Finding> findings() {
        long nowNanos = ticker.nanos();
        return clusters.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey().value()))
                .flatMap(each -> Stream.ofNullable(
                        FairShareFindings.of(each.getKey(), each.getValue().held(nowNanos))))
                .toList();
    }

    /// Returns the tenants that are held back, without their rates.
    public Stream<TenantRate> heldBack() {
        long nowNanos = ticker.nanos();
        return clusters.entrySet().stream()
                .flatMap(each -> each.getValue().held(nowNanos).stream().map(tenant -> {
                    var name = Objects.requireNonNullElseGet(tenant.name(), () -> String.valueOf(tenant.address()));
                    return new TenantRate(each.getKey(), name, tenant.name() == null, 0, 0, 0, true);
                }));
    }

    @Override
    public void writeMetrics(MetricWriter out) {
        out.gauge("usher_tenants_held_back", "Tenants that wait because their cluster is full.")
                .add(heldBack().count());
    }
}
