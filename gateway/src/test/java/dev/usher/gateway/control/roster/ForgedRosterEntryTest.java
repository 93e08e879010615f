package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.RosterEntryVerifier;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.protocol.RosterEntryCodec;
import dev.usher.membership.protocol.RosterProtocol;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Forged, replayed and malformed entries in the roster of a cluster with TLS do not change a Director's
/// state; only its own sidecar's new reports do.
@Tag("full")
class ForgedRosterEntryTest {

    private static final String CLUSTER = "eu-west";
    private static final DirectorName DIRECTOR = new DirectorName("director-1");
    private static final Map<String, String> MEMBERS = Map.of("a", "director-1", "b", "director-2");
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");

    private final TestMeshAuthority authority = new TestMeshAuthority();
    private final MeshCredentials ownKeys = authority.director(CLUSTER, "director-1");
    private final RosterEntryCodec codec = new RosterEntryCodec(CLUSTER);
    private final RosterEntryTracker entries = tracker(authority.gateway(CLUSTER, "gateway-1"));

    @BeforeEach
    void acceptTwoReports() {
        update(sign(ownKeys, report("a", 7, DirectorState.HEALTHY)));
        update(sign(ownKeys, report("a", 8, DirectorState.HEALTHY)));
    }

    @Test
    void itsOwnNewReportIsAccepted() {
        update(sign(ownKeys, report("a", 9, DirectorState.DRAINING)));

        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.DRAINING);
        assertThat(entry(entries).ageKnown()).isTrue();
    }

    @Test
    void aReportSignedWithItsRenewedCertificateIsAccepted() {
        update(sign(authority.director(CLUSTER, "director-1"), report("a", 9, DirectorState.DRAINING)));

        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.DRAINING);
    }

    @Test
    void aReportWithTheDocumentedPrefixIsAccepted() throws GeneralSecurityException {
        update(signWithPrefix("usher-report:", ownKeys));

        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.DRAINING);
    }

    @Test
    void aReportWithTheDocumentedPrefixNeedsTheDirectorsOwnKeyToo() throws GeneralSecurityException {
        update(signWithPrefix("usher-report:", authority.director(CLUSTER, "director-2")));

        assertRejected(RosterRejectionReason.SIGNATURE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "usher-enrol:"})
    void aSignatureForAnotherPurposeIsRejected(String prefix) throws GeneralSecurityException {
        update(signWithPrefix(prefix, ownKeys));

        assertRejected(RosterRejectionReason.SIGNATURE);
    }

    @Test
    void anUnsignedReportIsRejected() {
        update(codec.encode(report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.UNSIGNED);
    }

    @Test
    void aReportSignedByAnotherDirectorIsRejected() {
        update(sign(authority.director(CLUSTER, "director-2"), report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.WRONG_NAME);
    }

    @Test
    void aReportSignedByAGatewayOfTheSameNameIsRejected() {
        update(sign(authority.gateway(CLUSTER, "director-1"), report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.WRONG_NAME);
    }

    @Test
    void aReportSignedInAnotherClusterIsRejected() {
        update(sign(authority.director("elsewhere", "director-1"), report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.WRONG_NAME);
    }

    @Test
    void aReportSignedUnderAnotherAuthorityIsRejected() {
        update(sign(new TestMeshAuthority().director(CLUSTER, "director-1"), report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.UNTRUSTED);
    }

    @Test
    void aReportSignedWithAnExpiredCertificateIsRejected() {
        var uri = "usher://eu-west/director/director-1";
        var expiredKeys = authority.issue(PAST, PAST.plusSeconds(9), uri);
        update(sign(expiredKeys, report("a", 9, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.EXPIRED);
    }

    @Test
    void itsCertificateWithAnotherKeysSignatureIsRejected() {
        var report = report("a", 9, DirectorState.DRAINING).toByteArray();
        var otherKeys = authority.director(CLUSTER, "director-2");
        update(encode(report, sign(otherKeys, report), ownKeys));

        assertRejected(RosterRejectionReason.SIGNATURE);
    }

    @Test
    void itsSignatureOfAnotherReportIsRejected() {
        var signed = report("a", 9, DirectorState.HEALTHY).toByteArray();
        var forged = report("a", 9, DirectorState.DRAINING).toByteArray();
        update(encode(forged, sign(ownKeys, signed), ownKeys));

        assertRejected(RosterRejectionReason.SIGNATURE);
    }

    @Test
    void aReplayedReportIsRejected() {
        update(sign(ownKeys, report("a", 5, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.REPLAYED);
    }

    @Test
    void aReplayedReportIsRejectedAfterTheLastOneWasRemoved() {
        entries.update(DIRECTOR, null, MEMBERS, 1);
        update(sign(ownKeys, report("a", 5, DirectorState.DRAINING)));

        assertThat(entries.latest(MEMBERS)).isEmpty();
        assertThat(entries.rejections.total(RosterRejectionReason.REPLAYED)).isEqualTo(1);

        update(sign(ownKeys, report("a", 9, DirectorState.HEALTHY)));

        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.HEALTHY);
        assertThat(entry(entries).ageKnown()).isTrue();
    }

    @Test
    void aReportOfItsFormerMemberIsRejected() {
        var value = sign(ownKeys, report("gone", 99, DirectorState.DRAINING));
        entries.update(DIRECTOR, value, MEMBERS, 0);
        entries.update(DIRECTOR, value, MEMBERS, Duration.ofSeconds(10).toNanos());

        assertRejected(RosterRejectionReason.ABSENT_MEMBER);
    }

    @Test
    void aReportInTheNameOfAnotherDirectorsMemberIsRejected() {
        update(sign(ownKeys, report("b", 99, DirectorState.DRAINING)));

        assertRejected(RosterRejectionReason.ABSENT_MEMBER);
    }

    @Test
    void bytesThatAreNoReportAreRejected() {
        update(new byte[] {1, 2, 3});

        assertRejected(RosterRejectionReason.NONSENSE);
    }

    @Test
    void aValidReportAboutAnotherDirectorIsRejected() {
        var otherReport = report("b", 9, DirectorState.DRAINING).toBuilder()
                .setDirector("director-2")
                .build();
        update(sign(authority.director(CLUSTER, "director-2"), otherReport));

        assertRejected(RosterRejectionReason.NONSENSE);
    }

    @Test
    void bytesThatAreNoCertificateAreRejected() {
        update(codec.encode(report("a", 9, DirectorState.DRAINING).toByteArray(), new byte[9], new byte[] {1, 2, 3}));

        assertRejected(RosterRejectionReason.UNTRUSTED);
    }

    @Test
    void withSharedKeysOnlyTheClustersKeyIsAccepted() {
        var shared = TestMeshAuthority.selfSigned("CN=cluster", "RSA");
        var foreign = TestMeshAuthority.selfSigned("CN=cluster", "RSA");
        var sharedKeyEntries = tracker(shared);
        sharedKeyEntries.update(DIRECTOR, sign(shared, report("a", 7, DirectorState.HEALTHY)), MEMBERS, 1);
        sharedKeyEntries.update(DIRECTOR, sign(foreign, report("a", 8, DirectorState.DRAINING)), MEMBERS, 2);

        assertThat(entry(sharedKeyEntries).state()).isEqualTo(DirectorRosterEntry.State.HEALTHY);
        assertThat(sharedKeyEntries.rejections.total(RosterRejectionReason.UNTRUSTED))
                .isEqualTo(1);
    }

    @Test
    void aReplacedKeyCountsForNothingWhateverItsReportClaims() {
        var successor = authority.director(CLUSTER, "director-1");
        var digest = EnrolledKeys.digest(successor.chain().getFirst().getPublicKey());

        entries.applyKeys(
                enrolled(EnrolledKeys.digest(ownKeys.chain().getFirst().getPublicKey()), true));
        update(sign(ownKeys, report("a", 9, DirectorState.UNHEALTHY)));
        assertThat(entries.countPresent(MEMBERS)).isEqualTo(2);

        entries.applyKeys(enrolled(digest, true));
        update(sign(
                ownKeys,
                report("a", 10, DirectorState.UNHEALTHY).toBuilder()
                        .setEnrolledKey(digest)
                        .build()));
        assertThat(entries.latest(MEMBERS)).isEmpty();
        assertThat(entries.countPresent(MEMBERS)).isOne();
        assertThat(entries.rejections.total(RosterRejectionReason.REPLACED)).isOne();

        update(sign(successor, report("a", 1, DirectorState.HEALTHY)));
        assertThat(entries.countPresent(MEMBERS)).isEqualTo(2);
    }

    @Test
    void withTheOperatorsCertificatesTheKeyInTheReportDecides() {
        entries.applyKeys(enrolled("new", false));

        update(sign(ownKeys, report("a", 9, DirectorState.HEALTHY)));
        update(sign(
                ownKeys,
                report("a", 10, DirectorState.UNHEALTHY).toBuilder()
                        .setEnrolledKey("old")
                        .build()));

        assertRejected(RosterRejectionReason.REPLACED);
    }

    @Test
    void aReportWithoutAKeyCountsOnlyWhileTheEnrolledSidecarIsAbsent() {
        var both = Map.of("a", "director-1", "released", "director-1");
        var withKey = report("a", 9, DirectorState.HEALTHY).toBuilder()
                .setEnrolledKey("new")
                .build();
        var withoutKey = sign(ownKeys, report("released", 9, DirectorState.UNHEALTHY));
        entries.applyKeys(enrolled("new", false));

        entries.update(DIRECTOR, sign(ownKeys, withKey), both, 1);
        entries.update(DIRECTOR, withoutKey, both, 2);
        assertRejected(RosterRejectionReason.REPLACED);

        entries.update(DIRECTOR, withoutKey, Map.of("released", "director-1"), 3);
        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.UNHEALTHY);
    }

    private static RosterKeys enrolled(String digest, boolean certified) {
        return new RosterKeys(() -> new EnrolledKeys(Map.of("director-1", digest)), certified);
    }

    private void update(byte[] value) {
        entries.update(DIRECTOR, value, MEMBERS, 1);
    }

    private void assertRejected(RosterRejectionReason reason) {
        assertThat(entry(entries).state()).isEqualTo(DirectorRosterEntry.State.HEALTHY);
        assertThat(entry(entries).memberPresent()).isTrue();
        for (var each : RosterRejectionReason.values()) {
            assertThat(entries.rejections.total(each)).as(each.label()).isEqualTo(each == reason ? 1 : 0);
        }
    }

    private RosterEntryTracker tracker(MeshCredentials gatewayKeys) {
        return new RosterEntryTracker(
                new ClusterName(CLUSTER), new RosterEntryVerifier(CLUSTER, List.of(gatewayKeys), Ticker.system()));
    }

    private static DirectorRosterEntry entry(RosterEntryTracker entries) {
        return entries.latest(MEMBERS).getFirst();
    }

    private byte[] sign(MeshCredentials keys, DirectorReport report) {
        var bytes = report.toByteArray();
        return encode(bytes, sign(keys, bytes), keys);
    }

    /// A new report with the Director's own certificate, whoever signs it.
    private byte[] signWithPrefix(String prefix, MeshCredentials signer) throws GeneralSecurityException {
        var report = report("a", 9, DirectorState.DRAINING).toByteArray();
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer.key());
        signature.update(prefix.getBytes(StandardCharsets.US_ASCII));
        signature.update(report);
        return encode(report, signature.sign(), ownKeys);
    }

    private static byte[] sign(MeshCredentials keys, byte[] report) {
        try {
            return RosterProtocol.sign(keys.key(), report);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private byte[] encode(byte[] report, byte[] signature, MeshCredentials keys) {
        try {
            return codec.encode(report, signature, keys.chain().getFirst().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static DirectorReport report(String member, long sequence, DirectorState state) {
        return DirectorReport.newBuilder()
                .setDirector("director-1")
                .setCluster(CLUSTER)
                .setVersion("2.5.0")
                .setState(state)
                .setSequence(sequence)
                .setMember(member)
                .build();
    }
}
