package dev.usher.gateway.data.director;

import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.status.AnswerCounts;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Failures of one service of one Director in live traffic, and whether it is ejected for them.
///
/// Health checks test a Director as a whole ([DirectorRuntimeState]); this is about one port, so that a
/// failing service takes no other out of rotation. *Thread-safe:* shared by all event loops; a success
/// costs only reads.
public final class EndpointHealth {

    /// The [#refusalRate] of an endpoint that refuses every request.
    public static final int ALL_REFUSED = 1_000;

    /// The length of the moving average in [#refusalRate], as a rough number of responses.
    private static final int RATE_RESPONSES = 16;

    public final RecentRefusals refusals = new RecentRefusals();

    private final DirectorRuntimeState director;
    private final Address address;
    private final AtomicReference<@Nullable Ejection> ejection = new AtomicReference<>();
    private final AtomicReference<@Nullable Object> transportState = new AtomicReference<>();
    private final AtomicInteger failuresInARow = new AtomicInteger();
    private final AtomicInteger refusedDatagrams = new AtomicInteger();
    private volatile CloseJudge judge = CloseJudge.TRUSTING;
    private volatile @Nullable Long confirmedNanos;
    private volatile CloseJudge.Manner confirmedManner = CloseJudge.Manner.IN_ORDER;

    /// Whether the port has sent HTTP/2 settings, and has not answered a handshake in another protocol since.
    public final AtomicBoolean hasSpokenHttp2 = new AtomicBoolean();

    public final HttpConnectionCounts httpConnections = new HttpConnectionCounts();

    private final AtomicInteger inFlight = new AtomicInteger();

    /// How many of the exchanges in flight are idle.
    private final AtomicInteger idle = new AtomicInteger();

    private final LongAdder requests = new LongAdder();
    private final LongAdder unanswered = new LongAdder();
    private final LongAdder faults = new LongAdder();
    private final AtomicInteger waiting = new AtomicInteger();

    private final AtomicInteger refusalRate = new AtomicInteger();

    /// Which of its latest requests the endpoint has rejected; null until first needed, as only HTTP has responses.
    private volatile @Nullable RecentAnswers answers;

    /// When the endpoint's slow start began, which is when it was last seen out of rotation; null if it never was.
    private volatile @Nullable Long slowStartNanos;

    private volatile long ejectedUntilNanos;

    /// Since when the results of the other endpoints are compared with this one's.
    volatile long comparisonStartNanos;

    private volatile long lastFailureNanos;
    private volatile boolean everFailed;
    private volatile boolean silentWhenRemoved;

    /// Whether a request succeeded since the last comparison began.
    volatile boolean succeeded;

    /// Supplies the result of [#loop]. Only [ListenerLoopGuard] sets it; null if no listener has the endpoint's
    /// port number.
    volatile @Nullable Supplier<@Nullable String> loopCheck;

    /// The test that [#peersAreFull()] returns. Only [EndpointOutlierDetector] sets it to a value other than null.
    volatile @Nullable LongPredicate peersAreFull;

    /// Address of a service.
    ///
    /// @param host an IP address or a host name
    public record Address(ServiceName service, String host, int port) {}

    /// Why an endpoint gets no requests.
    ///
    /// @param unreachable whether the endpoint is not even a last resort, as when it refuses connections or
    ///     datagrams or fails TLS handshakes; false if it accepts connections too late, or fails requests
    /// @param udp whether the endpoint refused a datagram, so that a check by TCP says nothing about it
    /// @param http2 whether the endpoint failed the handshake of HTTP/2, which a check that only connects does
    ///     not see
    /// @param reason an explanation for people
    /// @param sinceNanos when the ejection began, by the monotonic clock
    public record Ejection(boolean unreachable, boolean udp, boolean http2, String reason, long sinceNanos) {}

    EndpointHealth(DirectorRuntimeState director, Address address) {
        this.director = director;
        this.address = address;
    }

    /// Whether `cluster` still has this endpoint's Director, with the same address and the same port for the
    /// service.
    public boolean belongsTo(Cluster cluster) {
        var current = cluster.director(director.name());
        return current != null
                && current.address().equals(address.host)
                && current.services().getOrDefault(address.service, 0) == address.port;
    }

    /// Remembers whether the Director was silent at the moment when it lost this address. Health checks no longer
    /// watch the address afterwards.
    void onRemoved() {
        silentWhenRemoved = director.checkedHealth() == DirectorHealth.SILENT;
    }

    public boolean wasSilentWhenRemoved() {
        return silentWhenRemoved;
    }

    /// Returns what a transport remembers of this endpoint, and creates it at the first call. It lives as long as
    /// the endpoint. All callers must name the same `type`.
    public <T> T transportState(Class<T> type, Supplier<T> create) {
        if (transportState.get() == null) {
            transportState.compareAndSet(null, create.get());
        }
        return type.cast(Objects.requireNonNull(transportState.get()));
    }

    public DirectorRuntimeState director() {
        return director;
    }

    public Address address() {
        return address;
    }

    /// Describes how traffic to this endpoint would loop back to this gateway; null if it would not.
    public @Nullable String loop() {
        var check = loopCheck;
        return check == null ? null : check.get();
    }

    public CloseJudge judge() {
        return judge;
    }

    /// Whether the [CloseJudge] finds that the endpoint accepts connections but has no collector behind it. Its
    /// syslog connections are reset then, so it stays ejected whatever health checks find.
    public boolean showsNoCollector() {
        return judge.status().phase() == CloseJudge.Phase.FAILING;
    }

    /// Makes `first` the endpoint's judge, unless the endpoint already has another one than [CloseJudge#TRUSTING].
    public synchronized void appoint(CloseJudge first) {
        judge = judge.equals(CloseJudge.TRUSTING) ? first : judge;
    }

    /// Records that the endpoint has confirmed the syslog messages which it had read by `nanos`. This also counts
    /// as a success.
    public synchronized void recordConfirmation(long nanos) {
        recordSuccess();
        confirmedManner = judge.status().manner();
        if (!hasConfirmedAfter(nanos)) {
            confirmedNanos = nanos;
        }
    }

    /// How the endpoint closed connections at the time of its last confirmation. It is kept here because the judge
    /// forgets it when messages are rare.
    CloseJudge.Manner confirmedManner() {
        return confirmedManner;
    }

    public boolean hasConfirmedAfter(long nanos) {
        var last = confirmedNanos;
        return last != null && last - nanos > 0;
    }

    /// Counts an ICMP error for a datagram to this endpoint. The error concerns the datagrams of all event loops,
    /// even if it ejects nothing.
    public void recordRefusedDatagram() {
        refusedDatagrams.incrementAndGet();
    }

    /// The number of calls of [#recordRefusedDatagram] so far. A change shows that the endpoint has refused a
    /// datagram.
    public int refusedDatagrams() {
        return refusedDatagrams.get();
    }

    /// The current ejection; null while the endpoint is not ejected.
    public @Nullable Ejection ejection() {
        return ejection.get();
    }

    /// Returns a test of whether, at a given time, the service's other endpoints are overloaded too, so that the
    /// current ejection only wastes capacity. Null unless the endpoint was ejected for failed requests while it
    /// still accepted others.
    public @Nullable LongPredicate peersAreFull() {
        return peersAreFull;
    }

    public void countInFlight(int change) {
        inFlight.addAndGet(change);
    }

    public void countRequest() {
        requests.increment();
    }

    public void countFault(boolean isUnanswered) {
        faults.increment();
        unanswered.add(isUnanswered ? 1 : 0);
    }

    public void countWaiting(int change) {
        waiting.addAndGet(change);
    }

    /// Returns the endpoint's counts of requests, unanswered and waiting exchanges, faults and refusals. A syslog
    /// server answers by closing, so all its connections count as waiting while the [CloseJudge] finds it silent.
    AnswerCounts answerCounts() {
        // An exchange counts as unanswered before it stops waiting, so that this order misses none.
        int waitingNow = judge.status().silent() ? Math.max(1, inFlight.get()) : waiting.get();
        return new AnswerCounts(requests.sum(), unanswered.sum(), waitingNow, faults.sum(), refusals.total());
    }

    public void countIdle(int change) {
        idle.addAndGet(change);
    }

    /// The number of exchanges in flight for this service.
    public int inFlight() {
        return inFlight.get();
    }

    /// The number of exchanges in flight for this service that are not idle.
    public int load() {
        return Math.max(0, inFlight.get() - idle.get());
    }

    /// The share of the endpoint's latest responses that were refusals or errors by its own fault, from 0 to
    /// [#ALL_REFUSED].
    public int refusalRate() {
        return refusalRate.get();
    }

    /// Records a complete response. If two event loops do so at once, one response is left out of the rate.
    public void recordResponse(boolean refused) {
        director.recordTrafficAnswered();
        int rate = refusalRate.get();
        if (refused || rate != 0) {
            refusalRate.set(rate + Math.floorDiv((refused ? ALL_REFUSED : 0) - rate, RATE_RESPONSES));
        }
    }

    RecentAnswers answers() {
        var known = answers;
        if (known == null) {
            known = new RecentAnswers();
            answers = known;
        }
        return known;
    }

    void restartSlowStart(long nowNanos) {
        slowStartNanos = nowNanos;
    }

    long slowStartLeftNanos(long durationNanos, long nowNanos) {
        var startNanos = slowStartNanos;
        return startNanos == null ? 0 : Math.clamp(durationNanos - (nowNanos - startNanos), 0, durationNanos);
    }

    /// Notes when the current ejection ends at the earliest, for operators.
    public void setEjectedUntil(long nanos) {
        ejectedUntilNanos = nanos;
    }

    long ejectionLeftNanos(long nowNanos) {
        return Math.max(0, ejectedUntilNanos - nowNanos);
    }

    /// Records a request that did not fail.
    public void recordSuccess() {
        director.recordTrafficAnswered();
        if (failuresInARow.get() != 0) {
            failuresInARow.set(0);
        }
        if (!succeeded) {
            succeeded = true;
        }
    }

    /// Ejects the endpoint as unreachable, because a connection to it has failed other than by a timeout, as by
    /// a refusal or in the TLS handshake. One such failure is enough.
    ///
    /// @return whether this call ejected it
    public boolean ejectUnreachable(String reason, long nowNanos) {
        return ejectUnreachable(new Ejection(true, false, false, reason, nowNanos));
    }

    /// Ejects the endpoint as unreachable because it refused a datagram, and returns whether this call ejected it.
    public boolean ejectUdpPort(String reason, long nowNanos) {
        return ejectUnreachable(new Ejection(true, true, false, reason, nowNanos));
    }

    private boolean ejectUnreachable(Ejection next) {
        var current = ejection.get();
        return (current == null || !current.unreachable) && eject(current, next);
    }

    /// Ejects the endpoint, but leaves it as a last resort.
    ///
    /// @return whether this call ejected it
    public boolean ejectFailing(String reason, long nowNanos) {
        return eject(null, new Ejection(false, false, false, reason, nowNanos));
    }

    /// Ejects the endpoint because it accepts connections but does not begin HTTP/2 on them, and leaves it as a
    /// last resort. Returns whether this call ejected it.
    public boolean ejectBusyHttp2(String reason, long nowNanos) {
        return eject(null, new Ejection(false, false, true, reason, nowNanos));
    }

    /// Replaces the ejection `expected` by `next`, and returns whether it did. It ejects nothing while health
    /// checks find the whole Director down or have not checked it yet, unless the endpoint [#showsNoCollector] or
    /// the Director is a last resort.
    private boolean eject(@Nullable Ejection expected, Ejection next) {
        boolean ejected = (director.passesHealthChecks() || director.isLastResort() || showsNoCollector())
                && ejection.compareAndSet(expected, next);
        if (ejected) {
            ejectedUntilNanos = next.sinceNanos;
            peersAreFull = null;
        }
        return ejected;
    }

    /// Records a failed request, and returns how many requests in a row have failed now.
    int recordFailure(long nowNanos) {
        lastFailureNanos = nowNanos;
        everFailed = true;
        return failuresInARow.incrementAndGet();
    }

    boolean hasFailedSince(long nanos) {
        return everFailed && lastFailureNanos - nanos >= 0;
    }

    /// Lets the endpoint take requests again. Failures in a row stay counted: one more ejects it again,
    /// unless a success comes first.
    ///
    /// @param ended the ejection to end; a newer one stays
    /// @return whether this call ended the ejection
    public boolean endEjection(Ejection ended) {
        boolean hasEnded = ejection.compareAndSet(ended, null);
        if (hasEnded) {
            peersAreFull = null;
        }
        return hasEnded;
    }

    /// Ends the ejection, and resets the failures in a row, the recent refusals and the refusal rate, as health
    /// checks decide from now on.
    public void reset() {
        ejection.set(null);
        peersAreFull = null;
        refusals.forget();
        refusalRate.set(0);
        failuresInARow.set(0);
    }

    @Override
    public String toString() {
        return director + " " + address.service;
    }
}
