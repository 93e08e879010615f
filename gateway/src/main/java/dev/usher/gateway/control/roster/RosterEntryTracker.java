package dev.usher.gateway.control.roster;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.mesh.RosterEntryVerifier;
import dev.usher.membership.protocol.RosterEntryCodec;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.RosterEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Verifies roster entries; keeps each Director's newest report and when it changed by the gateway's clock.
///
/// The first report that is read may be of any age. One that appears, has a higher sequence or comes from
/// another member while the gateway watches is new. *Confined to one thread.*
final class RosterEntryTracker {

    private static final int VERSION_CHARACTERS_MAX = 64;

    /// How long a Director's entries may name a member that is not listed before they count as rejected. Hazelcast
    /// sends a client the member list apart from the entries, so the entry of a joining sidecar can arrive first.
    private static final Duration MEMBER_LIST_LAG = Duration.ofSeconds(10);

    private final RosterEntryCodec codec;
    final RosterRejectionCounter rejections;
    private final Map<DirectorName, TrackedReport> trackedReports = new HashMap<>();

    /// The digest of the enrolled key behind each accepted report; empty if unknown.
    private final Map<DirectorName, String> reportKeys = new HashMap<>();

    /// The Directors for which a replaced key has reported.
    private final Set<DirectorName> replaced = new HashSet<>();

    /// When the wait for the member list began, for each Director whose entry names a member that is not listed.
    private final Map<DirectorName, Long> unlistedSinceNanos = new HashMap<>();

    /// The last member of each Director that was still not listed at the end of that wait.
    private final Map<DirectorName, String> overdueMembers = new HashMap<>();

    private RosterKeys keys = RosterKeys.UNKNOWN;
    private @Nullable RosterEntryVerifier verifier;

    /// What is known of one Director's roster entry.
    ///
    /// @param report the last accepted report; null if there has been none
    /// @param value the map's value with that report; null if the map has none for the Director now
    /// @param changed whether the report changed while the gateway watched
    /// @param changedAtNanos when the report changed, or else when it was first read
    private record TrackedReport(
            @Nullable DirectorReport report, @Nullable ByteBuffer value, boolean changed, long changedAtNanos) {}

    /// Creates the tracker for one cluster.
    ///
    /// @param verifier checks the entries' signatures; null in a cluster without TLS, whose entries are not signed
    RosterEntryTracker(ClusterName cluster, @Nullable RosterEntryVerifier verifier) {
        this.codec = new RosterEntryCodec(cluster.value());
        this.rejections = new RosterRejectionCounter(cluster);
        this.verifier = verifier;
    }

    /// Processes the map's value for a Director. A rejected value changes nothing: the last accepted report
    /// stays and ages.
    ///
    /// @param value the encoded roster entry, or null if the map has none
    /// @param members the Director of each present member, by the member's id
    void update(DirectorName director, byte @Nullable [] value, Map<String, String> members, long now) {
        var before = trackedReports.get(director);
        if (value == null) {
            unlistedSinceNanos.remove(director);
            // Keeps the last report, as without it an older one could be replayed as new.
            trackedReports.put(
                    director,
                    before == null
                            ? new TrackedReport(null, null, false, now)
                            : new TrackedReport(before.report, null, before.changed, before.changedAtNanos));
            rejections.onAccepted(director);
        } else if (before != null && ByteBuffer.wrap(value).equals(before.value)) {
            rejections.onAccepted(director);
        } else {
            try {
                verify(director, value, members, now);
            } catch (IOException e) {
                rejections.onRejected(director, value, RosterRejectionReason.NONSENSE, String.valueOf(e.getMessage()));
            }
        }
    }

    private void verify(DirectorName director, byte[] value, Map<String, String> members, long now) throws IOException {
        var before = trackedReports.get(director);
        var decoded = codec.parse(director.value(), value);
        var report = decoded.report();
        var rejection = rejectionReason(director, report, decoded.entry(), before, members);
        if (rejection == RosterRejectionReason.ABSENT_MEMBER
                && !members.containsKey(report.getMember())
                && tryAwaitListing(director, report.getMember(), now)) {
            return;
        }
        if (rejection != null) {
            var detail = "member " + report.getMember() + ", sequence " + report.getSequence();
            rejections.onRejected(director, value, rejection, detail);
            if (rejection == RosterRejectionReason.REPLACED) {
                replaced.add(director);
            }
            return;
        }
        unlistedSinceNanos.remove(director);
        reportKeys.put(director, keyOf(report));
        trackedReports.put(
                director,
                before != null && report.equals(before.report)
                        ? new TrackedReport(report, ByteBuffer.wrap(value), before.changed, before.changedAtNanos)
                        : new TrackedReport(report, ByteBuffer.wrap(value), before != null, now));
        rejections.onAccepted(director);
    }

    /// Begins or continues the wait for `member` to be listed, and returns false once that wait is over. The next
    /// member of the same Director, such as a restarted sidecar, then gets a new wait.
    private boolean tryAwaitListing(DirectorName director, String member, long now) {
        if (member.equals(overdueMembers.get(director))) {
            return false;
        }
        long since = unlistedSinceNanos.computeIfAbsent(director, _ -> now);
        if (now - since < MEMBER_LIST_LAG.toNanos()) {
            return true;
        }
        unlistedSinceNanos.remove(director);
        overdueMembers.put(director, member);
        return false;
    }

    private @Nullable RosterRejectionReason rejectionReason(
            DirectorName director,
            DirectorReport report,
            RosterEntry entry,
            @Nullable TrackedReport before,
            Map<String, String> members) {
        if (verifier != null) {
            var reason = verifier.rejectionReason(director.value(), entry);
            if (reason != null) {
                return RosterRejectionReason.of(reason);
            }
        }
        if (keys.enrolled().get().refuses(director.value(), keyOf(report))
                || (keyOf(report).isEmpty() && hasPresentKeyHolder(director, members))) {
            return RosterRejectionReason.REPLACED;
        }
        if (!director.value().equals(members.get(report.getMember()))) {
            return RosterRejectionReason.ABSENT_MEMBER;
        }
        boolean restored = before != null && before.value == null && report.equals(before.report);
        return before == null || restored || isNewer(before.report, report) ? null : RosterRejectionReason.REPLAYED;
    }

    /// Whether a present member has reported for `director` with a known enrolled key. A report that names no key,
    /// as that of a sidecar which has not enrolled does, then comes from a replaced sidecar.
    private boolean hasPresentKeyHolder(DirectorName director, Map<String, String> members) {
        return keys.enrolled().get().knows(director.value())
                && !reportKeys.getOrDefault(director, "").isEmpty()
                && hasPresentReporter(director, members);
    }

    /// Returns the digest of the key behind `report`: the signer's key if the mesh's certificates are for enrolled
    /// keys, and otherwise the key that the report names, if any.
    ///
    /// @param report must be the report that was verified last
    private String keyOf(DirectorReport report) {
        return keys.certified() && verifier != null
                ? verifier.signerDigest(report.getDirector())
                : report.getEnrolledKey();
    }

    /// Sets the enrolled keys, and forgets the accepted reports of keys that have been replaced since. It is called
    /// before each reading.
    void applyKeys(RosterKeys next) {
        keys = next;
        var enrolled = next.enrolled().get();
        Map.copyOf(reportKeys).forEach((director, key) -> {
            if (enrolled.refuses(director.value(), key)) {
                reportKeys.remove(director);
                trackedReports.remove(director);
                replaced.add(director);
            }
        });
    }

    /// Returns how many Directors count as present for the quorum. Sidecars that have not learnt of an enrolment admit
    /// a member with the replaced key, so where a member's key can be in doubt, it counts only once its report is
    /// accepted.
    ///
    /// @param members the Director of each present member, by the member's id
    int countPresent(Map<String, String> members) {
        return (int) members.values().stream()
                .distinct()
                .map(DirectorName::new)
                .filter(director -> hasPresentReporter(director, members)
                        || !(keys.ofMesh().knows(director.value()) || replaced.contains(director)))
                .count();
    }

    private boolean hasPresentReporter(DirectorName director, Map<String, String> members) {
        var tracked = trackedReports.get(director);
        return tracked != null && tracked.report != null && members.containsKey(tracked.report.getMember());
    }

    /// Replaces the verifier of signatures. It is null in a cluster without TLS.
    void setVerifier(@Nullable RosterEntryVerifier next) {
        verifier = next;
    }

    /// Forgets the reports of all Directors that are not in `directors`.
    void retain(Set<DirectorName> directors) {
        trackedReports.keySet().retainAll(directors);
        reportKeys.keySet().retainAll(directors);
        replaced.retainAll(directors);
        unlistedSinceNanos.keySet().retainAll(directors);
        overdueMembers.keySet().retainAll(directors);
    }

    /// The last accepted report of each Director that has a value in the map.
    ///
    /// @param members the Director of each present member, by the member's id
    List<DirectorRosterEntry> latest(Map<String, String> members) {
        return trackedReports.entrySet().stream()
                .filter(entry -> entry.getValue().value != null)
                .map(entry -> toRosterEntry(entry.getKey(), entry.getValue(), members))
                .toList();
    }

    private static DirectorRosterEntry toRosterEntry(
            DirectorName director, TrackedReport tracked, Map<String, String> members) {
        var report = Objects.requireNonNull(tracked.report);
        var version = report.getVersion();
        return new DirectorRosterEntry(
                director,
                state(report.getState()),
                report.getUndrainable(),
                version.substring(0, Math.min(VERSION_CHARACTERS_MAX, version.length())),
                report.getConfigRevision(),
                director.value().equals(members.get(report.getMember())),
                tracked.changed,
                tracked.changedAtNanos);
    }

    /// Whether `report` is newer than `before`, by its sequence number. A report of another member is newer
    /// whatever its sequence, because that member is present and the previous one may have lost its count.
    private static boolean isNewer(@Nullable DirectorReport before, DirectorReport report) {
        return before == null
                || !before.getMember().equals(report.getMember())
                || Long.compareUnsigned(report.getSequence(), before.getSequence()) > 0;
    }

    private static DirectorRosterEntry.State state(DirectorState state) {
        return switch (state) {
            case STARTING -> DirectorRosterEntry.State.STARTING;
            case HEALTHY -> DirectorRosterEntry.State.HEALTHY;
            case UNHEALTHY -> DirectorRosterEntry.State.UNHEALTHY;
            case DRAINING -> DirectorRosterEntry.State.DRAINING;
            case DISABLED -> DirectorRosterEntry.State.DISABLED;
            case UPDATING -> DirectorRosterEntry.State.UPDATING;
            case DIRECTOR_STATE_UNSPECIFIED, UNRECOGNIZED -> DirectorRosterEntry.State.UNKNOWN;
        };
    }
}
