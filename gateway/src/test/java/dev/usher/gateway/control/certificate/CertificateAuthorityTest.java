package dev.usher.gateway.control.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.crypto.Signatures;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.certificate.SidecarAccessDecision.Allowed;
import dev.usher.gateway.control.certificate.SidecarAccessDecision.Denied;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.rules.MemberChanges;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.SecretDecryptionException;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.sql.SampleRows;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.testkit.EnrolmentKeys;
import dev.usher.membership.mesh.MeshIdentity;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class CertificateAuthorityTest {

    private static final DirectorName DIRECTOR = new DirectorName("director-1");
    private static final ClusterName CLUSTER = new ClusterName("eu-west");

    private final SecretEncryptor encryptor = SecretEncryptor.of(SecretEncryptor.newKey());

    private final SqlStore store;
    private long clockOffsetMillis;

    CertificateAuthorityTest(@TempDir Path folder) {
        store = SqlStore.open(new Sqlite(folder.resolve("usher.db")), Ticker.system());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return Ticker.system().nanos();
        }

        @Override
        public long epochMillis() {
            return Ticker.system().epochMillis() + clockOffsetMillis;
        }
    };

    @Test
    void laterGatewaysLoadTheSameEstate() throws Exception {
        var first = open("edge-1");
        var second = open("edge-2");

        assertThat(second.estateName()).isEqualTo(first.estateName());
        assertThat(second.authorityCertificate()).isEqualTo(first.authorityCertificate());
        assertThat(second.authorityCertificate(CLUSTER)).isEqualTo(first.authorityCertificate(CLUSTER));
    }

    @Test
    void gatewaysStartedTogetherCreateOneEstate() {
        var estates = IntStream.range(0, 8)
                .parallel()
                .mapToObj(number -> openUnchecked("edge-" + number).estateName())
                .distinct();

        assertThat(estates).hasSize(1);
    }

    @Test
    void privateKeysAreEncryptedAndEnrolmentKeysHashed() throws Exception {
        open("edge-1");

        var key = EnrolmentKeys.create(store, DIRECTOR);
        var authorityRow = store.read(
                        records -> records.certificateAuthority("estate").orElseThrow())
                .join();

        assertThat(key).startsWith("usher_enrol_").hasSize(55);
        assertThat(store.read(records -> records.enrolment(DIRECTOR).orElseThrow())
                        .join()
                        .keyDigest())
                .startsWith("sha256:");
        assertThatThrownBy(() -> SecretEncryptor.of(SecretEncryptor.newKey())
                        .decrypt("authority/estate/private_key", authorityRow.encryptedKey()))
                .isInstanceOf(SecretDecryptionException.class);
        assertThatThrownBy(() -> CertificateAuthority.loadOrCreate(
                        store, SecretEncryptor.of(SecretEncryptor.newKey()), "edge-2", ticker))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("store.secret_key");
    }

    @Test
    void enrolledSidecarsAreAuthorisedWhileTheStoreIsUnavailable() throws Exception {
        var authority = open("edge-1");
        var keys = keys();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), keys.getPublic());

        store.close();

        assertThat(authority.authoriseStream(DIRECTOR, keys.getPublic(), 0)).isEqualTo(new Allowed<>(1L));
        assertThat(authority.authoriseStream(DIRECTOR, keys().getPublic(), 0)).isInstanceOf(Denied.class);
        assertThatThrownBy(() -> authority.authoriseStream(new DirectorName("director-9"), keys.getPublic(), 0))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aGatewayWithoutItsStoreDoesNotTellASuccessorThatItWasReplaced() throws Exception {
        var cutOff = open("edge-1");
        var successor = keys().getPublic();
        cutOff.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), keys().getPublic());
        open("edge-2").enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), successor);
        store.close();

        var denied = (Denied<Long>) cutOff.authoriseStream(DIRECTOR, successor, 0);

        assertThat(denied.reason()).doesNotContain(EnrolledKeys.REPLACED, EnrolledKeys.NOT_ENROLLED);
    }

    @Test
    void deletingADirectorEndsAllItsKeys() throws Exception {
        var authority = open("edge-1");
        var replaced = keys().getPublic();
        var last = keys().getPublic();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), replaced);
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), last);
        var unused = EnrolmentKeys.create(store, DIRECTOR);

        createAndDeleteDirector();

        assertThat(authority.authoriseStream(DIRECTOR, replaced, 0)).isInstanceOf(Denied.class);
        assertThat(store.read(ReadTransaction::enrolledDirectors).join()).isEmpty();
        assertThat(authority.enrol(DIRECTOR, unused, replaced)).isInstanceOf(Denied.class);
        assertThat(authority.authoriseStream(DIRECTOR, last, 0))
                .as("once a file declares its name")
                .isInstanceOf(Denied.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPoolThatUsesAndDropsANameRevivesNoKey(boolean wasStored) throws Exception {
        var authority = open("edge-1");
        var key = keys().getPublic();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), key);
        if (wasStored) {
            createAndDeleteDirector();
        }

        joinAndLeavePool();
        joinAndLeavePool();

        assertThat(authority.authoriseStream(DIRECTOR, key, 0)).isInstanceOf(Denied.class);
        var next = keys().getPublic();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), next);
        assertThat(authority.authoriseStream(DIRECTOR, next, 0)).isInstanceOf(Allowed.class);
    }

    @Test
    void aPoolMemberWhoseNameWasNeverEnrolledLeavesNoRow() {
        joinAndLeavePool();

        assertThat(store.read(records -> records.enrolment(DIRECTOR)).join()).isEmpty();
    }

    private void createAndDeleteDirector() {
        change(changes -> {
            changes.put(directorRow(ManagementMode.MANAGED));
            changes.removeDirector(DIRECTOR);
        });
    }

    private void joinAndLeavePool() {
        var member = List.of(directorRow(ManagementMode.POOL));
        change(changes -> new MemberChanges(member, List.of(), List.of())
                .write(changes, SampleRows.cluster("pool", DIRECTOR.value())));
        change(changes -> new MemberChanges(List.of(), List.of(), member).write(changes, SampleRows.cluster("pool")));
    }

    private static DirectorRow directorRow(ManagementMode type) {
        return new DirectorRow(DirectorSettings.of(DIRECTOR, "127.0.0.1", 9001, Map.of()), type, null, 1, 1);
    }

    private void change(Consumer<ChangeTransaction> change) {
        store.change(changes -> {
                    change.accept(changes);
                    changes.logActivity(
                            new ActivityLogEntry("ops", "", "Director", "director-1", "UpdatedDirector", ""));
                    return 0;
                })
                .join();
    }

    @Test
    void aClientCertificateNamesEstateAndDirectorAndIsValidForAYear() throws Exception {
        var authority = open("edge-1");
        var keys = keys();
        var key = EnrolmentKeys.create(store, DIRECTOR);

        var enrolled = (Allowed<List<X509Certificate>>) authority.enrol(DIRECTOR, key, keys.getPublic());

        var leaf = enrolled.value().getFirst();
        leaf.verify(authority.authorityCertificate().getPublicKey());
        assertThat(MeshIdentity.fromCertificate(leaf))
                .isEqualTo(new MeshIdentity(authority.estateName(), MeshIdentity.Role.DIRECTOR, "director-1"));
        assertThat(leaf.getPublicKey()).isEqualTo(keys.getPublic());
        assertThat(leaf.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(leaf.getBasicConstraints()).isEqualTo(-1);
        var life = Duration.between(
                leaf.getNotBefore().toInstant(), leaf.getNotAfter().toInstant());
        assertThat(life.toDays()).isEqualTo(365);
        assertThat(authority.authorityCertificate().getBasicConstraints()).isZero();
    }

    @Test
    void onlyTheSamePublicKeyMayRepeatAnEnrolmentAndOnlyForAWhile() throws Exception {
        var authority = open("edge-1");
        var key = EnrolmentKeys.create(store, DIRECTOR);
        var keys = keys();
        authority.enrol(DIRECTOR, key, keys.getPublic());

        assertThat(authority.enrol(DIRECTOR, key, keys.getPublic())).isInstanceOf(Allowed.class);
        assertThat(authority.enrol(DIRECTOR, key, keys().getPublic())).isInstanceOf(Denied.class);
        clockOffsetMillis = Duration.ofDays(364).toMillis();
        assertThat(authority.enrol(DIRECTOR, key, keys.getPublic())).isInstanceOf(Allowed.class);
        clockOffsetMillis = Duration.ofDays(366).toMillis();
        assertThat(authority.enrol(DIRECTOR, key, keys.getPublic())).isInstanceOf(Denied.class);
    }

    @Test
    void onlyTheSidecarEnrolledLastMayRenewItsCertificate() throws Exception {
        var authority = open("edge-1");
        var first = keys();
        var second = keys();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), first.getPublic());

        assertThat(authority.renewCertificate(DIRECTOR, first.getPublic())).isInstanceOf(Allowed.class);
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), second.getPublic());
        assertThat(authority.renewCertificate(DIRECTOR, first.getPublic())).isInstanceOf(Denied.class);
        assertThat(authority.authoriseStream(DIRECTOR, first.getPublic(), 0)).isInstanceOf(Denied.class);
    }

    @Test
    void aRenewalMovesTheExpiryOfASidecarsCertificate() throws Exception {
        var authority = open("edge-1");
        var key = keys().getPublic();
        assertThat(authority.sidecarCertificateExpiry(DIRECTOR)).isEmpty();
        authority.enrol(DIRECTOR, EnrolmentKeys.create(store, DIRECTOR), key);
        var first = authority.sidecarCertificateExpiry(DIRECTOR).orElseThrow();

        clockOffsetMillis = Duration.ofDays(250).toMillis();
        authority.renewCertificate(DIRECTOR, key);

        assertThat(authority.sidecarCertificateExpiry(DIRECTOR).orElseThrow())
                .isAfterOrEqualTo(first.plus(Duration.ofDays(250)));
    }

    @Test
    void theEpochIsStoredAndSharedByAllGateways() throws Exception {
        var authority = open("edge-1");
        var other = open("edge-2");

        assertThat(authority.authoriseStream(DIRECTOR, keys().getPublic(), 41)).isEqualTo(new Allowed<>(42L));
        assertThat(other.authoriseStream(DIRECTOR, keys().getPublic(), 0)).isEqualTo(new Allowed<>(42L));
        assertThat(open("edge-1").epoch()).isEqualTo(42);
    }

    @Test
    void epochsOutsideTheRangeAreRejected() throws Exception {
        var authority = open("edge-1");

        assertThat(authority.authoriseStream(DIRECTOR, keys().getPublic(), Long.MAX_VALUE))
                .isInstanceOf(Denied.class);
        assertThat(authority.authoriseStream(DIRECTOR, keys().getPublic(), -1)).isInstanceOf(Denied.class);
        assertThat(authority.epoch()).isEqualTo(1);
    }

    @Test
    void aChangedDeclarationGetsTheNextRevisionOfTheEstate() throws Exception {
        var authority = open("edge-1");
        var north = new ClusterName("eu-north");
        var other = new DirectorName("director-2");

        assertThat(authority.assignDeclaredCluster(CLUSTER, "a", Set.of(DIRECTOR)))
                .containsExactly(new SidecarAssignmentRow(DIRECTOR, CLUSTER, 1, "a"));
        assertThat(authority.assignDeclaredCluster(north, "a", Set.of(other)))
                .containsExactly(new SidecarAssignmentRow(other, north, 2, "a"));
        assertThat(open("edge-2").assignDeclaredCluster(CLUSTER, "a", Set.of(DIRECTOR)))
                .containsExactly(new SidecarAssignmentRow(DIRECTOR, CLUSTER, 1, "a"));
        assertThat(authority.assignDeclaredCluster(CLUSTER, "b", Set.of(DIRECTOR)))
                .containsExactly(new SidecarAssignmentRow(DIRECTOR, CLUSTER, 3, "b"));
        assertThat(authority.releaseDeclaredCluster(north))
                .containsExactly(new SidecarAssignmentRow(other, null, 4, ""));
    }

    @Test
    void aDirectorRemovedFromADeclaredClusterIsReleased() throws Exception {
        var authority = open("edge-1");
        var other = new DirectorName("director-2");
        authority.assignDeclaredCluster(CLUSTER, "a", Set.of(DIRECTOR, other));

        authority.assignDeclaredCluster(CLUSTER, "b", Set.of(DIRECTOR));

        assertThat(store.read(records -> records.assignments()).join())
                .containsExactly(
                        new SidecarAssignmentRow(DIRECTOR, CLUSTER, 2, "b"),
                        new SidecarAssignmentRow(other, null, 3, ""));
    }

    @Test
    void aReleasedDirectorReturnsToItsClusterInTheStore() throws Exception {
        var authority = open("edge-1");
        var stored = new ClusterName("stored");
        var other = new DirectorName("director-2");
        store.change(changes -> {
                    changes.put(new DirectorRow(
                            DirectorSettings.of(DIRECTOR, "127.0.0.1", 9001, Map.of()),
                            ManagementMode.MANAGED,
                            null,
                            1,
                            1));
                    changes.put(new ClusterRow(
                            ClusterFixtures.settings(
                                    stored,
                                    ManagementMode.MANAGED,
                                    List.of(DirectorSettings.of(DIRECTOR, "127.0.0.1", 9001, Map.of()))),
                            1,
                            1));
                    changes.logActivity(
                            new ActivityLogEntry("ops@example.com", "", "Cluster", "stored", "CreatedCluster", ""));
                    return 0;
                })
                .join();
        authority.assignDeclaredCluster(CLUSTER, "a", Set.of(DIRECTOR, other));

        assertThat(authority.releaseDeclaredCluster(CLUSTER))
                .containsExactly(
                        new SidecarAssignmentRow(DIRECTOR, stored, 2, ""),
                        new SidecarAssignmentRow(other, null, 3, ""));
    }

    /// This happens after the store was restored from a backup that is older than what sidecars have
    /// accepted.
    @Test
    void assignmentsAreRenumberedAboveARevisionTheStoreNeverIssued() throws Exception {
        var authority = open("edge-1");
        var north = new ClusterName("eu-north");
        var other = new DirectorName("director-2");
        authority.assignDeclaredCluster(CLUSTER, "a", Set.of(DIRECTOR));
        authority.assignDeclaredCluster(north, "a", Set.of(other));

        authority.raiseAssignmentRevisions(2);
        assertThat(authority.assignDeclaredCluster(north, "a", Set.of(other)))
                .containsExactly(new SidecarAssignmentRow(other, north, 2, "a"));
        authority.raiseAssignmentRevisions(90);

        assertThat(store.read(records -> records.assignments()).join())
                .containsExactly(
                        new SidecarAssignmentRow(DIRECTOR, CLUSTER, 91, "a"),
                        new SidecarAssignmentRow(other, north, 92, "a"));
    }

    @Test
    void directorsAndGatewaysOfAMeshHaveCertificatesOfOneAuthority() throws Exception {
        var authority = open("edge-1");
        var keys = keys();

        var leaf = authority.issueDirectorCertificate(CLUSTER, DIRECTOR, keys.getPublic());
        var gateway = authority.issueGatewayKeys(CLUSTER);

        leaf.verify(authority.authorityCertificate(CLUSTER).getPublicKey());
        assertThat(MeshIdentity.fromCertificate(leaf))
                .isEqualTo(new MeshIdentity("eu-west", MeshIdentity.Role.DIRECTOR, "director-1"));
        assertThat(leaf.getExtendedKeyUsage()).hasSize(2);
        assertThat(leaf.getNotAfter())
                .isEqualTo(authority.authorityCertificate(CLUSTER).getNotAfter());
        assertThat(gateway.caCertificate()).isEqualTo(authority.authorityCertificate(CLUSTER));
        assertThat(MeshIdentity.fromCertificate(gateway.chain().getFirst()))
                .isEqualTo(new MeshIdentity("eu-west", MeshIdentity.Role.GATEWAY, "edge-1"));
    }

    private CertificateAuthority open(String gateway) throws Exception {
        return CertificateAuthority.loadOrCreate(store, encryptor, gateway, ticker);
    }

    private CertificateAuthority openUnchecked(String gateway) {
        try {
            return open(gateway);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static KeyPair keys() throws Exception {
        return Signatures.generateKeys();
    }
}
