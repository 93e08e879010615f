package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.mesh.MeshIdentity;
import dev.usher.membership.protocol.proto.EnrolRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock("log of the control channel")
class EnrolmentIT {

    private static final String LOGGER = "dev.usher.gateway.control.channel";

    @TempDir
    Path folder = Path.of("");

    @Test
    void aSidecarConnectsWithTheCertificateIssuedForItsKey() throws IOException {
        try (var control = TestControlChannel.open(folder, "edge-1");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);

            var identity = sidecar.identities.getFirst();
            var leaf = identity.chain().getFirst();
            assertThat(MeshIdentity.fromCertificate(leaf))
                    .isEqualTo(
                            new MeshIdentity(control.authority.estateName(), MeshIdentity.Role.DIRECTOR, "director-1"));
            assertThat(identity.estate()).isEqualTo(control.authority.estateName());
            assertThat(sidecar.client().identity()).isEqualTo(identity);
            assertThat(sidecar.connected.values().iterator().next().getGateway())
                    .isEqualTo("edge-1");
            var file = folder.resolve("director-1").resolve("identity.pem");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            control.awaitConnected("director-1");
            assertThat(control.view("director-1").version()).isEqualTo("2.5.0");
            assertThat(control.view("director-2").connected()).isFalse();
        }
    }

    @Test
    void aRestartedSidecarNeedsNoEnrolmentKey() {
        try (var control = TestControlChannel.open(folder, "edge-1")) {
            try (var first =
                    RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
                first.awaitConnected(control);
            }
            control.awaitNotConnected("director-1");

            try (var second = RecordingSidecar.of("director-1", folder, null, control)) {
                second.awaitConnected(control);

                assertThat(second.identities).hasSize(1);
            }
        }
    }

    @Test
    void aStolenKeyIsRejectedAfterItsFirstUseAndLogged() {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1")) {
            var key = control.newEnrolmentKey("director-1");
            try (var owner = RecordingSidecar.of("director-1", folder.resolve("owner"), key, control)) {
                owner.awaitConnected(control);

                try (var thief = RecordingSidecar.of("director-1", folder.resolve("thief"), key, control)) {
                    log.await("enrolment of director-1 from 127.0.0.1 rejected: enrolment key already used");

                    assertThat(thief.identities).isEmpty();
                    assertThat(log.lines()).noneMatch(line -> line.contains(key));
                    assertThat(owner.connected).isNotEmpty();
                }
            }
        }
    }

    @Test
    void aKeyOfAnotherDirectorIsRejectedAndLogged() {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1");
                var sidecar =
                        RecordingSidecar.of("director-2", folder, control.newEnrolmentKey("director-1"), control)) {
            log.await("enrolment of director-2 from 127.0.0.1 rejected: enrolment key of director-1");

            assertThat(sidecar.identities).isEmpty();
        }
    }

    @Test
    void anUnknownDirectorCannotEnrol() {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1");
                var sidecar =
                        RecordingSidecar.of("director-9", folder, control.newEnrolmentKey("director-9"), control)) {
            log.await("enrolment of director-9 from 127.0.0.1 rejected: no such Director");

            assertThat(sidecar.identities).isEmpty();
        }
    }

    @Test
    void aCertificateIsNotRenewedForAnotherDirector() throws Exception {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);
            try (var client = new MisbehavingSidecar(control, sidecar.identity())) {
                assertThat(client.enrol(renewal(sidecar.identity(), "director-1"), true))
                        .isEqualTo(GrpcStatus.OK);

                assertThat(client.enrol(renewal(sidecar.identity(), "director-2"), true))
                        .isEqualTo(GrpcStatus.UNAUTHENTICATED);

                log.await("enrolment of director-2 from 127.0.0.1 rejected: certificate of director-1");
            }
        }
    }

    @Test
    @Tag("soak")
    void anUnfinishedEnrolmentRequestTimesOut() {
        try (var control = TestControlChannel.open(folder, "edge-1");
                var client = new MisbehavingSidecar(control, null)) {
            assertThat(client.enrol(EnrolRequest.getDefaultInstance(), false)).isEqualTo(GrpcStatus.DEADLINE_EXCEEDED);
        }
    }

    private static EnrolRequest renewal(SidecarIdentity identity, String director) throws GeneralSecurityException {
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(identity.key());
        signature.update(("usher-enrol:" + director + ":").getBytes(StandardCharsets.UTF_8));
        return EnrolRequest.newBuilder()
                .setDirector(director)
                .setPublicKey(ByteString.copyFrom(
                        identity.chain().getFirst().getPublicKey().getEncoded()))
                .setProof(ByteString.copyFrom(signature.sign()))
                .build();
    }

    @Test
    void aNewKeyInvalidatesTheOldOne() {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1")) {
            var old = control.newEnrolmentKey("director-1");
            var current = control.newEnrolmentKey("director-1");
            try (var withOldKey = RecordingSidecar.of("director-1", folder.resolve("late"), old, control)) {
                log.await("enrolment of director-1 from 127.0.0.1 rejected: unknown enrolment key");

                try (var withCurrentKey =
                        RecordingSidecar.of("director-1", folder.resolve("early"), current, control)) {
                    withCurrentKey.awaitConnected(control);
                }
                assertThat(withOldKey.identities).isEmpty();
            }
        }
    }

    @Test
    void aNewEnrolmentInvalidatesTheOldCertificate() {
        try (var log = CapturedWarnings.of(LOGGER);
                var control = TestControlChannel.open(folder, "edge-1")) {
            try (var first = RecordingSidecar.of(
                    "director-1", folder.resolve("first"), control.newEnrolmentKey("director-1"), control)) {
                first.awaitConnected(control);
            }
            try (var second = RecordingSidecar.of(
                    "director-1", folder.resolve("2nd"), control.newEnrolmentKey("director-1"), control)) {
                second.awaitConnected(control);

                try (var first = RecordingSidecar.of("director-1", folder.resolve("first"), null, control)) {
                    log.await("rejected as the sidecar of director-1: another sidecar has enrolled since");
                    assertThat(first.connected).isEmpty();
                    assertThat(second.connected).isNotEmpty();
                }
            }
        }
    }

    @Test
    void aSidecarEnrolsWithTheGatewayThatKnowsItsKey() {
        try (var other = TestControlChannel.open(folder, "edge-1");
                var home = TestControlChannel.open(folder, "edge-2");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, home.newEnrolmentKey("director-1"), other, home)) {
            sidecar.awaitConnected(home);

            assertThat(sidecar.identities.getFirst().estate()).isEqualTo(home.authority.estateName());
            assertThat(other.view("director-1").connected()).isFalse();
        }
    }

    @Test
    void oneEnrolmentIsEnoughForGatewaysOfOneEstate() {
        try (var first = TestControlChannel.open(folder, "edge-1");
                var second = TestControlChannel.openOnSameStore(first, folder, "edge-2");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, first.newEnrolmentKey("director-1"), first, second)) {
            sidecar.awaitConnected(first);
            sidecar.awaitConnected(second);

            assertThat(first.authority.estateName()).isEqualTo(second.authority.estateName());
            assertThat(sidecar.identities).hasSize(1);
            first.awaitConnected("director-1");
            second.awaitConnected("director-1");
        }
    }

    /// Enrolling needs no certificate.
    @Test
    void aSidecarWithAnExpiredCertificateEnrolsAgain() {
        try (var past = TestControlChannel.openWithClockBehind(folder, "edge-1", Duration.ofDays(3 * 365));
                var sidecar = RecordingSidecar.of("director-1", folder, past.newEnrolmentKey("director-1"), past)) {
            ConnectionFaults.await("enrolled", () -> !sidecar.identities.isEmpty());
        }
        try (var control = TestControlChannel.open(folder, "edge-1");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);
        }
    }
}
