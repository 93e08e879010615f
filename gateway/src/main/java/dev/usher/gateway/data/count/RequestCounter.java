package dev.usher.gateway.data.count;

import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.SpanCounts;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Counts the HTTP exchanges of one listener. One call at the end of an exchange updates the metrics, the
/// totals of its cluster and tenant, the troubles of the current measuring step, and the figures of its sender.
/// *Confined to one event loop.*
public record RequestCounter(ListenerMeters meters, LoopTallies tallies, EventLoopTokenTraffic tokens) {
    /// The nanoseconds for which a complete request with a body must have waited for an answer, at the end of a
    /// measuring step, to count as held up by its Director.
    static final long LATE_NANOS = Duration.ofSeconds(3).toNanos();

    /// Counts, at the end of a measuring step, the new bytes of an exchange that is still open, and whether the
    /// exchange waits for an answer. Does nothing if the exchange has no Director yet.
    ///
    /// @param bytesIn all bytes that the client has sent in the exchange so far
    /// @param completeNanos for how long the request has been complete; 0 if it is not complete
    public void onOpen(CountedRequest request, long bytesIn, long completeNanos) {
        var director = request.director();
        var routed = request.routed();
        if (director == null || routed == null) {
            return;
        }
        onServed(request, 0, request.takeNewBytes(bytesIn));
        if (request.outcome() == ExchangeOutcome.ABANDONED) {
            var pair = tallies.of(meters.counts).pairOf(routed);
            pair.waiting++;
            if (bytesIn > 0 && completeNanos >= LATE_NANOS) {
                pair.onQueued(completeNanos, 0);
                pair.onRequestHeld(director.name());
                pair.heldTenants.add(request.token(), tenantWithoutToken(request));
            }
        }
    }

    public void onFirstRequest() {
        tallies.of(meters.counts).pair(null).firstRequests++;
    }

    /// Counts a request that has ended. If a Director has challenged the request for credentials, the counting
    /// of its fate is put off, because the client may repeat it.
    ///
    /// @param challenges the challenged uploads of the request's client connection
    public void onEnded(CountedRequest request, OpenChallenges challenges) {
        var exchanges = metersOf(request);
        exchanges.add(request);
        if (!challenges.tryHold(request, this::countFate)) {
            countFate(request, exchanges);
        }
    }

    /// Counts an ended part of a relay's export as a request of its tenant, and for nothing else.
    public void onTenantPart(CountedRequest part) {
        var admission = Objects.requireNonNull(part.admission());
        long endNanos = part.startedNanos() + part.totalNanos();
        var fate = part.fate();
        tokens.countForTenant(admission, fate, endNanos);
        if (part.director() != null) {
            tokens.countBytes(admission.routed().cluster().name(), admission.tenant(), part.bytesIn(), endNanos);
        }
        var trouble = fate == ExchangeOutcome.Fate.DELIVERED
                ? null
                : trouble(fate == ExchangeOutcome.Fate.LOST, codeOf(part), part);
        var tally = tallies.of(meters.counts);
        tally.countTenant(admission.tenant(), 1, part.bytesIn(), trouble);
        if (trouble == null) {
            tally.pairOf(admission.routed()).servedTenants.add(null, admission.tenant());
        }
    }

    /// Returns the token under which a request is tallied. A relay's token has no tenant if the export was split,
    /// because its parts count instead, or if the request reached no Director, because nobody knows whose it is.
    private static @Nullable Token talliedToken(CountedRequest request) {
        var token = request.token();
        return token != null
                        && token.tenantSelection().isEnabled()
                        && (request.strayResources() != null || request.director() == null)
                ? token.withoutAttributes()
                : token;
    }

    /// Whether the gateway itself has rejected records of an export that was otherwise answered with success.
    private static boolean hasLostStrays(CountedRequest request) {
        var strays = request.strayResources();
        return strays != null && strays.rejected() > 0 && request.outcome() == ExchangeOutcome.PARTLY_REJECTED;
    }

    public void onClosed(OpenChallenges challenges) {
        challenges.close(this::countFate);
    }

    private ExchangeMeters metersOf(CountedRequest request) {
        var routed = request.routed();
        return routed == null
                ? meters.unrouted()
                : meters.forCluster(routed.cluster().name());
    }

    private void countFate(CountedRequest request) {
        countFate(request, metersOf(request));
    }

    private void countFate(CountedRequest request, ExchangeMeters exchanges) {
        onOwnRequestEnded(request);
        var cause = request.cause();
        if (cause != null) {
            meters.counts.addRejections(cause, 1);
        }
        if (request.isFailedHealthCheck()) {
            return;
        }
        var fate = request.fate();
        Objects.requireNonNull(exchanges.fates.get(fate)).increment();
        var ofTenant = ofKnownSender(request);
        if (ofTenant != null && request.strayResources() == null) {
            var counted = ofTenant.isOfRelay()
                    ? new AuthenticatedExchange(ofTenant.routed(), talliedToken(request))
                    : ofTenant;
            tokens.countForTenant(counted, fate, request.startedNanos() + request.totalNanos());
        }
        long bytes = request.takeNewBytes(request.bytesIn());
        if (fate != ExchangeOutcome.Fate.DELIVERED) {
            onFailed(request, trouble(fate == ExchangeOutcome.Fate.LOST, codeOf(request), request), bytes);
            return;
        }
        onServed(request, 1, bytes);
        if (request.hecChannel() != 0 && hasMovedChannel(request)) {
            exchanges.channelMoves.increment();
            tallies.of(meters.counts).onImpaired(trouble(true, Trouble.CHANNEL_MOVED, request), request.source(), 1);
        }
        var export = request.exportCounts();
        if (export != null && export.takenUnsplit()) {
            tallies.of(meters.counts).onImpaired(trouble(false, Trouble.NOT_SPLIT, request), request.source(), 1);
        }
    }

    /// Notes which Director has served the request's HEC channel, and returns whether another one had it before.
    private boolean hasMovedChannel(CountedRequest request) {
        var routed = request.routed();
        var director = request.director();
        if (routed == null || director == null) {
            return false;
        }
        // A sender may use one channel for several clusters, which is no move.
        int cluster = routed.accessCluster().name().value().hashCode();
        return meters.hecChannels.recordAt(HashKeys.of(request.hecChannel(), cluster), director.name());
    }

    /// Returns the route and token of a request that was admitted, lacked an attribute, or came with a revoked
    /// token. Returns null for any other request, which counts for no tenant.
    private static @Nullable AuthenticatedExchange ofKnownSender(CountedRequest request) {
        boolean known = request.cause() == RejectionCause.TOKEN_ATTRIBUTE_MISSING
                || request.cause() == RejectionCause.TOKEN_REVOKED && request.token() != null;
        var routed = known ? request.routed() : null;
        return routed == null ? request.admission() : new AuthenticatedExchange(routed, request.token());
    }

    /// Returns the tenant that an admitted request has from its certificate or Device; null if there is none.
    private static @Nullable String tenantWithoutToken(CountedRequest request) {
        var admission = request.admission();
        return admission == null || admission.token() != null ? null : admission.tenant();
    }

    /// Counts an ended request as handed over or failed in its cluster's totals, and nowhere else. A request of
    /// the gateway's own, such as a copy, needs no other counting. An abandoned exchange is neither handed over
    /// nor failed.
    public static void onOwnRequestEnded(CountedRequest request) {
        var cluster = request.clusterCounts();
        boolean failed = request.hasFailed();
        if (cluster != null && (failed || request.isCompleted())) {
            cluster.totals.add(failed ? Count.FAILED : Count.HANDED_OVER, 1);
        }
    }

    private void onServed(CountedRequest request, int count, long bytes) {
        var tally = tallies.of(meters.counts);
        var routed = request.routed();
        tally.onServed(routed, request.source(), talliedToken(request), tenantWithoutToken(request), count, bytes);
        tally.countTenant(tenantWithoutToken(request), count, bytes, null);
        var director = request.director();
        if (count > 0 && routed != null && director != null) {
            tally.pairOf(routed).onRequestServed(director.name(), request.startedNanos());
        }
        if (routed != null && routed.fallbackFrom() != null) {
            tally.pairOf(routed).onFallback += count;
        }
        var admission = request.admission();
        if (admission != null) {
            meters.counts.senders.onAgentServed(admission, count, bytes > 0);
        }
    }

    private void onFailed(CountedRequest request, Trouble trouble, long bytes) {
        // A request with neither data nor a route, as for a browser's icon, counts as a stranger's even
        // if its address is known.
        boolean stray = (request.cause() == RejectionCause.NO_ROUTE || request.cause() == RejectionCause.NOT_INGEST)
                && !request.announcesData();
        var admission = request.admission();
        if (admission != null && request.outcome() == ExchangeOutcome.PARTLY_REJECTED) {
            // A Director has read the export, so its sender is no scanner, even if it loses records of every export.
            meters.counts.senders.onAgentServed(admission, 1, true);
        }
        var tally = tallies.of(meters.counts);
        tally.onFailed(
                trouble,
                request.source(),
                talliedToken(request),
                bytes,
                (!stray && meters.counts.senders.onSeen(request.source())) || isUploadOfSender(request));
        tally.countTenant(tenantWithoutToken(request), 1, bytes, trouble);
        if (!hasLostStrays(request)) {
            blame(trouble, request);
            var strays = request.strayResources();
            if (strays != null && strays.rejected() > 0) {
                var code = RejectionCause.TOKEN_ATTRIBUTE_MISSING.code();
                tally.onImpaired(trouble(true, code, request), request.source(), 1);
            }
        } else if (!request.failedTenants().isEmpty()) {
            var ofDirector = trouble(true, codeOfRejectedRecords(request), request);
            tally.onImpaired(ofDirector, request.source(), 1);
            blame(ofDirector, request);
        }
    }

    /// Notes the Director that is at fault for a `trouble` that was just counted, and the tenants that it has met.
    private void blame(Trouble trouble, CountedRequest request) {
        var tally = tallies.of(meters.counts);
        var director = request.director();
        if (director != null && request.outcome() != ExchangeOutcome.ENDED_BY_GATEWAY && !request.isUploadCut()) {
            tally.blame(trouble, director.name(), request.quote());
            // The parts of a split export are served and fail at the same time.
            if (request.failedTenants().isEmpty()) {
                tally.noteFailureTime(trouble, request.startedNanos() + request.totalNanos());
            }
        } else if (!trouble.isRefusalByBulkhead()) {
            return;
        }
        if (request.failedTenants().isEmpty()) {
            tally.noteTenant(trouble, request.token(), tenantWithoutToken(request));
        } else {
            request.failedTenants().forEach(tenant -> tally.noteTenant(trouble, null, tenant));
        }
    }

    private static String codeOfRejectedRecords(CountedRequest request) {
        return request.exportCounts() instanceof SpanCounts ? Trouble.SPANS_REJECTED : Trouble.RECORDS_REJECTED;
    }

    /// Whether a failed request is an admitted upload that comes from a real sender, even if none of the
    /// sender's uploads was ever delivered. An abandoned upload does not count. A cluster that is open to all
    /// admits scanners too, so there the address must have kept trying for longer than a scan takes.
    private boolean isUploadOfSender(CountedRequest request) {
        var admission = request.admission();
        if (admission == null || !request.announcesData() || request.outcome() == ExchangeOutcome.ABANDONED) {
            return false;
        }
        return admission.tenant() != null
                || admission.routed().accessCluster().allowList() != null
                || admission.routed().listener().tokenRequirement() == TokenRequirement.CLIENT_CERTIFICATE
                || meters.counts.senders.failedUploaders.onFailed(request.source(), request.startedNanos());
    }

    private static String codeOf(CountedRequest request) {
        var cause = request.cause();
        if (cause != null) {
            return isOverdue(request, cause) ? Trouble.OVERDUE + cause.code() : cause.code();
        }
        if (hasLostStrays(request)) {
            return RejectionCause.TOKEN_ATTRIBUTE_MISSING.code();
        }
        return switch (request.outcome()) {
            case ABANDONED -> request.isUploadCut() ? Trouble.UPLOAD_CUT : Trouble.ABANDONED;
            case PARTLY_REJECTED -> codeOfRejectedRecords(request);
            default -> Trouble.STATUS + request.directorStatus();
        };
    }

    /// Whether the deadline of a drain, a configuration change or a shutdown took the request from its
    /// Director, so that its sender got no successful answer. An accepted stream does not count, because it has
    /// been answered and always ends at the deadline.
    private static boolean isOverdue(CountedRequest request, RejectionCause cause) {
        return switch (cause) {
            case DIRECTOR_DRAINED, ROUTE_CHANGED, LISTENER_CHANGED, SHUTTING_DOWN ->
                request.director() != null
                        && ExchangeOutcome.ofAnswer(request.status(), null, false) != ExchangeOutcome.ACCEPTED;
            default -> false;
        };
    }

    private static Trouble trouble(boolean lost, String code, CountedRequest request) {
        var unavailable = request.unavailableCluster();
        return unavailable == null
                ? Trouble.of(lost, code, TrafficUnit.REQUESTS, request.routed())
                : new Trouble(lost, code, TrafficUnit.REQUESTS, unavailable);
    }
}
