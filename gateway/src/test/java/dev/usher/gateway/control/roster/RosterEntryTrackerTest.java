package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.protocol.RosterEntryCodec;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RosterEntryTrackerTest {

    private static final DirectorName DIRECTOR = new DirectorName("director-1");
    private static final Map<String, String> MEMBERS = Map.of("a", "director-1", "b", "director-2");
    private static final Map<String, String> FORMER_MEMBERS = Map.of("gone", "director-1");
    private static final long LAG = Duration.ofSeconds(10).toNanos();

    private final RosterEntryCodec codec = new RosterEntryCodec("eu-west");
    private final RosterEntryTracker entries = new RosterEntryTracker(new ClusterName("eu-west"), null);

    @Test
    void doesNotKnowTheAgeOfTheFirstReport() {
        update("a", 7, 100);

        assertThat(entry().ageKnown()).isFalse();
        assertThat(entry().memberPresent()).isTrue();
    }

    @Test
    void aHigherSequenceIsAChange() {
        update("a", 7, 100);
        update("a", 8, 200);

        assertThat(entry().ageKnown()).isTrue();
        assertThat(entry().changedAtNanos()).isEqualTo(200);
    }

    @Test
    void repeatedAndOlderReportsDoNotChangeTheTime() {
        update("a", 7, 100);
        update("a", 8, 200);
        update("a", 8, 300);
        update("a", 3, 400);

        assertThat(entry().changedAtNanos()).isEqualTo(200);
    }

    @Test
    void comparesSequencesAsUnsignedNumbers() {
        update("a", Long.MAX_VALUE, 100);
        update("a", Long.MIN_VALUE, 200);

        assertThat(entry().ageKnown()).isTrue();
    }

    @Test
    void aReportOfAnotherMemberIsAChange() {
        entries.update(DIRECTOR, encode(report("gone", 7)), FORMER_MEMBERS, 100);
        update("a", 1, 200);

        assertThat(entry().ageKnown()).isTrue();
    }

    @Test
    void aReportThatAppearsIsAChange() {
        entries.update(DIRECTOR, null, MEMBERS, 100);
        update("a", 1, 200);

        assertThat(entry().ageKnown()).isTrue();
    }

    @Test
    void aRemovedReportIsNotListed() {
        update("a", 1, 100);
        entries.update(DIRECTOR, null, MEMBERS, 200);

        assertThat(entries.latest(MEMBERS)).isEmpty();
    }

    @Test
    void aRestoredReportKeepsItsAge() {
        update("a", 1, 100);
        update("a", 2, 200);
        entries.update(DIRECTOR, null, MEMBERS, 300);
        update("a", 2, 400);

        assertThat(entry().changedAtNanos()).isEqualTo(200);
        assertThat(entry().ageKnown()).isTrue();
        assertThat(entries.rejections.total(RosterRejectionReason.REPLAYED)).isZero();
    }

    @Test
    void tellsWhetherTheReportingMemberIsPresent() {
        entries.update(DIRECTOR, encode(report("gone", 1)), FORMER_MEMBERS, 100);

        assertThat(entry().memberPresent()).isFalse();
    }

    @Test
    void rejectsReportsOfAnotherDirectorsMember() {
        update("b", 1, 100);

        assertThat(entries.latest(MEMBERS)).isEmpty();
        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isEqualTo(1);
    }

    @Test
    void rejectedReportsDoNotReplaceTheLastAcceptedOne() {
        update("a", 7, 100);
        update("a", 8, 200);
        entries.update(DIRECTOR, new byte[] {1, 2, 3}, MEMBERS, 300);
        entries.update(DIRECTOR, encode(report("absent", 9).setState(DirectorState.DRAINING)), MEMBERS, 400);
        entries.update(DIRECTOR, encode(report("absent", 9).setState(DirectorState.DRAINING)), MEMBERS, LAG + 400);
        entries.update(DIRECTOR, encode(report("b", 9).setState(DirectorState.DRAINING)), MEMBERS, LAG + 500);
        entries.update(DIRECTOR, encode(report("a", 7).setState(DirectorState.DRAINING)), MEMBERS, LAG + 600);

        assertThat(entry().state()).isEqualTo(DirectorRosterEntry.State.HEALTHY);
        assertThat(entry().changedAtNanos()).isEqualTo(200);
        assertThat(entries.rejections.total(RosterRejectionReason.NONSENSE)).isEqualTo(1);
        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isEqualTo(2);
        assertThat(entries.rejections.total(RosterRejectionReason.REPLAYED)).isEqualTo(1);
    }

    @Test
    void countsARejectedValueOnce() {
        for (int reading = 0; reading < 10; reading++) {
            entries.update(DIRECTOR, new byte[] {1, 2, 3}, MEMBERS, reading);
        }
        entries.update(DIRECTOR, new byte[] {1, 2, 4}, MEMBERS, 10);

        assertThat(entries.rejections.total(RosterRejectionReason.NONSENSE)).isEqualTo(2);
    }

    @Test
    void acceptsAReportOnceItsMemberIsSeen() {
        entries.update(DIRECTOR, encode(report("a", 1)), FORMER_MEMBERS, 100);
        assertThat(entries.latest(MEMBERS)).isEmpty();

        entries.update(DIRECTOR, encode(report("a", 1)), MEMBERS, 200);
        assertThat(entry().memberPresent()).isTrue();
    }

    @Test
    void reportsThatAreReadBeforeTheirMemberIsListedDoNotCountAsRejected() {
        entries.update(DIRECTOR, encode(report("a", 1)), Map.of(), 0);
        entries.update(DIRECTOR, encode(report("a", 2)), Map.of(), LAG - 1);
        assertThat(entries.latest(MEMBERS)).isEmpty();
        update("a", 3, LAG);

        // The sidecar restarts much later, and the list lags again.
        entries.update(DIRECTOR, encode(report("restarted", 4)), MEMBERS, 9 * LAG);

        assertThat(entry().changedAtNanos()).isEqualTo(LAG);
        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isZero();
    }

    @Test
    void theSuccessorOfASidecarThatWasNeverListedDoesNotCountAsRejected() {
        var last = encode(report("died", 1));
        entries.update(DIRECTOR, last, MEMBERS, 0);
        entries.update(DIRECTOR, last, MEMBERS, LAG);
        entries.update(DIRECTOR, last, MEMBERS, 9 * LAG);

        entries.update(DIRECTOR, encode(report("successor", 2)), MEMBERS, 9 * LAG + 1);

        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isEqualTo(1);
    }

    @Test
    void theRemovalOfAnEntryEndsTheWaitForItsMember() {
        entries.update(DIRECTOR, encode(report("died", 1)), MEMBERS, 0);
        entries.update(DIRECTOR, null, MEMBERS, 1);

        entries.update(DIRECTOR, encode(report("successor", 2)), MEMBERS, 9 * LAG);

        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isZero();
    }

    @Test
    void reportsOfMembersThatStayUnlistedCountAsRejected() {
        entries.update(DIRECTOR, encode(report("x", 1)), MEMBERS, 0);
        entries.update(DIRECTOR, encode(report("y", 2)), MEMBERS, LAG);

        assertThat(entries.latest(MEMBERS)).isEmpty();
        assertThat(entries.rejections.total(RosterRejectionReason.ABSENT_MEMBER))
                .isEqualTo(1);
    }

    @Test
    void ignoresMalformedAndTooLongValues() {
        entries.update(DIRECTOR, new byte[] {1, 2, 3}, MEMBERS, 100);
        assertThat(entries.latest(MEMBERS)).isEmpty();

        entries.update(DIRECTOR, new byte[RosterEntryCodec.BYTES_MAX + 1], MEMBERS, 200);
        assertThat(entries.latest(MEMBERS)).isEmpty();
    }

    @Test
    void mapsNewStatesToUnknown() {
        entries.update(DIRECTOR, encode(report("a", 1).setStateValue(99)), MEMBERS, 100);

        assertThat(entry().state()).isEqualTo(DirectorRosterEntry.State.UNKNOWN);
    }

    @Test
    void aDrainIsUndrainableOnlyIfItsSidecarSaysSo() {
        var draining = report("a", 1).setState(DirectorState.DRAINING);
        entries.update(DIRECTOR, encode(draining), MEMBERS, 100);
        assertThat(entry().undrainable()).isFalse();

        entries.update(DIRECTOR, encode(draining.setSequence(2).setUndrainable(true)), MEMBERS, 200);
        assertThat(entry().undrainable()).isTrue();
    }

    @Test
    void shortensLongVersions() {
        entries.update(DIRECTOR, encode(report("a", 1).setVersion("9".repeat(1000))), MEMBERS, 100);

        assertThat(entry().version()).hasSize(64);
    }

    private void update(String member, long sequence, long atNanos) {
        entries.update(DIRECTOR, encode(report(member, sequence)), MEMBERS, atNanos);
    }

    private DirectorRosterEntry entry() {
        return entries.latest(MEMBERS).getFirst();
    }

    private byte[] encode(DirectorReport.Builder report) {
        return codec.encode(report.build());
    }

    private static DirectorReport.Builder report(String member, long sequence) {
        return DirectorReport.newBuilder()
                .setDirector("director-1")
                .setCluster("eu-west")
                .setVersion("2.5.0")
                .setState(DirectorState.HEALTHY)
                .setSequence(sequence)
                .setMember(member);
    }
}
