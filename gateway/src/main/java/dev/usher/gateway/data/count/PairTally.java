package dev.usher.gateway.data.count;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.SuspectMessages;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the senders of one cluster have sent to one listener in one measuring step. Such a listener and cluster
/// are called a pair. A [ListenerStepTally] creates the tally at the first event, so a pair without traffic costs
/// nothing. *Not thread-safe.*
public final class PairTally {
    /// The wait, in nanoseconds, from which queued messages count as held up.
    private static final long HELD_NANOS = Duration.ofSeconds(1).toNanos();

    /// The requests, connections or messages that the gateway has accepted, and their bytes. They are plain
    /// fields, because each further object that a request touches misses the processor's cache when there are
    /// hundreds of pairs.
    public long served;

    public long servedBytes;

    /// The traffic that arrived and was not served. It is also counted as refused or as lost.
    public final HeavyHitters.Counts failed = new HeavyHitters.Counts();

    public final HeavyHitters.Counts refused = new HeavyHitters.Counts();
    public final HeavyHitters.Counts lost = new HeavyHitters.Counts();

    /// The number of messages that were received. This and the next three fields count messages as [Count]
    /// defines them.
    public long received;

    public long relayed;
    public long dropped;
    public long possiblyLost;

    /// The number of requests without an answer, or of messages in memory that are unsent or not yet confirmed,
    /// at the end of the step.
    public long waiting;

    /// The number of requests, messages or connections that went to the fallback instead of this cluster.
    public long onFallback;

    /// How many HTTP connections brought their first request. They are counted only in the tally of traffic
    /// without a cluster.
    public long firstRequests;

    /// The fill, from 0 to 1, of the fullest queue in which messages are held up; null if no messages are held
    /// up.
    public @Nullable Double heldFill;

    /// The last Director that was seen to hold traffic up.
    public ListenerLastMinute.@Nullable Obstacle obstacle;

    /// The syslog messages that were last seen to break connections to a Director; null if there were none.
    public @Nullable SuspectMessages suspect;

    /// The address of one of the senders that a rate limit holds back; null if there is none.
    public @Nullable IpAddress slowed;

    /// The address of one of the senders whose bytes have long waited for the separator that ends a message;
    /// null if there is none.
    public @Nullable IpAddress withoutSeparator;

    /// The address of one of the senders whose messages end with a NUL byte that is not passed on to Directors;
    /// null if there is none.
    public @Nullable IpAddress endsWithNul;

    final SeenTenants servedTenants = new SeenTenants();

    /// The tenants of the HTTP requests that have long waited for an answer.
    final SeenTenants heldTenants = new SeenTenants();

    /// The Directors that have served an HTTP request, and those that hold one. The cluster's size limits both.
    private final Set<DirectorName> serving = new HashSet<>();

    private final Set<DirectorName> holding = new HashSet<>();

    /// When the latest of the served HTTP requests began. It is valid only if `serving` is not empty.
    private long servedStartNanos;

    private @Nullable SenderTally waitingSenders;
    private @Nullable SenderTally fallbackSenders;

    /// Records a queue as holding messages up, with its `fill` from 0 to 1, if its first message has waited for
    /// a second or more.
    public void onQueued(long ageNanos, double fill) {
        if (ageNanos >= HELD_NANOS) {
            hold(Math.min(1, fill));
        }
    }

    void onRequestServed(DirectorName director, long startedNanos) {
        if (serving.isEmpty() || startedNanos - servedStartNanos > 0) {
            servedStartNanos = startedNanos;
        }
        serving.add(director);
    }

    void onRequestHeld(DirectorName director) {
        holding.add(director);
    }

    /// Whether an HTTP request was served that began after `nanos`.
    boolean hasServedSince(long nanos) {
        return !serving.isEmpty() && servedStartNanos - nanos > 0;
    }

    /// Returns what holds the traffic up, or null. Of the Directors that hold HTTP requests, one that has served
    /// none goes first.
    public ListenerLastMinute.@Nullable Obstacle describeObstacle() {
        return holding.stream()
                .min(Comparator.comparing(serving::contains))
                .map(each ->
                        new ListenerLastMinute.Obstacle(each, false, null, serving.contains(each), heldTenants.only()))
                .orElse(obstacle);
    }

    private void hold(double fill) {
        heldFill = heldFill == null ? fill : Math.max(heldFill, fill);
    }

    /// Returns the tally of the senders whose messages are counted in [#waiting].
    public SenderTally waitingSenders() {
        if (waitingSenders == null) {
            waitingSenders = new SenderTally();
        }
        return waitingSenders;
    }

    /// Returns the tally of the senders whose traffic was routed to the fallback.
    public SenderTally fallbackSenders() {
        if (fallbackSenders == null) {
            fallbackSenders = new SenderTally();
        }
        return fallbackSenders;
    }

    public void addAll(PairTally other) {
        served += other.served;
        servedBytes += other.servedBytes;
        failed.add(other.failed.count(), other.failed.bytes());
        refused.add(other.refused.count(), other.refused.bytes());
        lost.add(other.lost.count(), other.lost.bytes());
        servedTenants.addAll(other.servedTenants);
        heldTenants.addAll(other.heldTenants);
        other.serving.forEach(director -> onRequestServed(director, other.servedStartNanos));
        holding.addAll(other.holding);
        received += other.received;
        relayed += other.relayed;
        dropped += other.dropped;
        possiblyLost += other.possiblyLost;
        waiting += other.waiting;
        onFallback += other.onFallback;
        firstRequests += other.firstRequests;
        if (other.heldFill != null) {
            hold(other.heldFill);
        }
        obstacle = other.obstacle == null ? obstacle : other.obstacle;
        suspect = other.suspect == null ? suspect : other.suspect;
        slowed = other.slowed == null ? slowed : other.slowed;
        withoutSeparator = other.withoutSeparator == null ? withoutSeparator : other.withoutSeparator;
        endsWithNul = other.endsWithNul == null ? endsWithNul : other.endsWithNul;
        if (other.waitingSenders != null) {
            waitingSenders().addAll(other.waitingSenders);
        }
        if (other.fallbackSenders != null) {
            fallbackSenders().addAll(other.fallbackSenders);
        }
    }
}
