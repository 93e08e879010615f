package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.testkit.BreakableTcpProxy;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.FromSidecar;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("soak")
@Tag("control")
@Isolated("asserts time limits")
class SidecarStatusIT {

    private static final String LOGGER = "dev.usher.gateway.control.channel";

    @TempDir
    Path folder = Path.of("");

    private TestControlChannel control;

    @BeforeEach
    void open() {
        control = TestControlChannel.open(folder, "edge-1");
    }

    @AfterEach
    void close() {
        control.close();
    }

    @Test
    void aSidecarReconnectsWithinThreeSecondsAfterACut() {
        try (var proxy = BreakableTcpProxy.to(control.port());
                var sidecar = sidecarBehind(proxy)) {
            sidecar.awaitConnected(address(proxy));
            control.awaitConnected("director-1");

            proxy.resetConnections();

            var elapsed = Eventually.holds("reconnected", Duration.ofSeconds(10), () -> sidecar.welcomes.get() == 2);
            assertThat(elapsed).isLessThan(Duration.ofSeconds(3));
            control.awaitConnected("director-1");
            sidecar.awaitConnected(address(proxy));
        }
    }

    @Test
    void aSilentSidecarCountsAsDisconnected() {
        try (var proxy = BreakableTcpProxy.to(control.port());
                var sidecar = sidecarBehind(proxy)) {
            sidecar.awaitConnected(address(proxy));
            control.awaitConnected("director-1");

            proxy.stall();

            assertThat(timeUntilDisconnected()).isLessThan(Duration.ofSeconds(6));
            ConnectionFaults.await("disconnected at the sidecar, too", () -> sidecar.connected.isEmpty());
            proxy.resume();
            control.awaitConnected("director-1");
        }
    }

    @Test
    void aSidecarReconnectsAfterAGatewayRestart() {
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);

            control.stop();
            ConnectionFaults.await("disconnected", () -> sidecar.connected.isEmpty());
            assertThat(control.view("director-1").connected()).isFalse();
            control.start();

            sidecar.awaitConnected(control);
            control.awaitConnected("director-1");
            assertThat(sidecar.goodbyes).contains("gateway shuts down");
        }
    }

    /// The threads of a sidecar may end before its connection is closed; only some runs would show that.
    @Test
    void aSidecarThatStopsLogsNoError() {
        var key = control.newEnrolmentKey("director-1");
        try (var errors = CapturedWarnings.of("io.netty")) {
            for (int stop = 0; stop < 30; stop++) {
                try (var sidecar = RecordingSidecar.of("director-1", folder, key, control)) {
                    sidecar.awaitConnected(control);
                }
            }

            assertThat(errors.lines()).isEmpty();
        }
    }

    @Test
    void aChangedStatusReachesTheGateway() {
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);

            sidecar.changeStatus(status -> status.setVersion("2.6.0").setConfigRevision(7));

            ConnectionFaults.await(
                    "the new version",
                    () -> "2.6.0".equals(control.view("director-1").version()));
            assertThat(control.view("director-1").configRevision()).isEqualTo(7);
        }
    }

    @Test
    void heartbeatsReportExchangesInFlight() {
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);
            control.setTraffic("director-1", new DirectorTrafficForSidecar(3, true, true));

            ConnectionFaults.await(
                    "a heartbeat with both",
                    () -> sidecar.heartbeats.stream()
                            .anyMatch(beat -> beat.getInFlight() == 3 && beat.getOutOfRotation()));
        }
    }

    @Test
    void aHelloForAnotherDirectorIsRejectedAndLogged() {
        try (var log = CapturedWarnings.of(LOGGER);
                var client = new MisbehavingSidecar(control, enrol("director-1"))) {
            client.send(hello("director-2"));

            assertThat(client.awaitEnd()).isEqualTo(GrpcStatus.PERMISSION_DENIED);
            log.await("rejected as the sidecar of director-2: certificate of director-1");
            assertThat(control.view("director-2").connected()).isFalse();
        }
    }

    @Test
    void theSidecarOfADeletedDirectorLogsWhyItIsRejected() throws Exception {
        try (var log = CapturedWarnings.of("dev.usher.membership.channel");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);

            control.server().updateServedClusters(ServedClusters.declared(List.of(), Set.of()));

            log.await("127.0.0.1:" + control.port() + ": rejects this sidecar: no such Director");
        }
    }

    @Test
    void aStreamWithoutACertificateIsRejected() {
        try (var log = CapturedWarnings.of(LOGGER);
                var client = new MisbehavingSidecar(control, null)) {
            client.send(hello("director-1"));

            assertThat(client.awaitEnd()).isEqualTo(GrpcStatus.UNAUTHENTICATED);
            log.await("unidentified sidecar at 127.0.0.1 rejected: no certificate");
        }
    }

    @Test
    void aStreamMustStartWithHello() {
        try (var client = new MisbehavingSidecar(control, enrol("director-1"))) {
            client.send(FromSidecar.newBuilder()
                    .setStatus(Status.getDefaultInstance())
                    .build());

            assertThat(client.awaitEnd()).isEqualTo(GrpcStatus.INVALID_ARGUMENT);
        }
    }

    @Test
    void aStreamWithoutHelloTimesOut() {
        try (var client = new MisbehavingSidecar(control, enrol("director-1"))) {
            client.send(FromSidecar.getDefaultInstance());

            ConnectionFaults.await("the end", client::hasEnded);
        }
    }

    @Test
    void aCertificateOfAnotherEstateFailsTheHandshake() {
        try (var other = TestControlChannel.open(folder, "elsewhere")) {
            try (var sidecar = RecordingSidecar.of("director-1", folder, other.newEnrolmentKey("director-1"), other)) {
                sidecar.awaitConnected(other);
            }
            try (var log = CapturedWarnings.of("dev.usher.membership.channel");
                    var sidecar = RecordingSidecar.of("director-1", folder, null, control)) {
                log.await("gateway 127.0.0.1:" + control.port());

                assertThat(sidecar.connected).isEmpty();
                assertThat(control.view("director-1").connected()).isFalse();
            }
        }
    }

    @Test
    void anExpiredCertificateFailsTheHandshake() {
        control.close();
        control = TestControlChannel.openWithClockBehind(folder, "old", Duration.ofDays(3 * 365));
        try (var log = CapturedWarnings.of("dev.usher.membership.channel");
                var sidecar =
                        RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            ConnectionFaults.await("enrolled", () -> !sidecar.identities.isEmpty());

            log.await("gateway 127.0.0.1:" + control.port());
            assertThat(sidecar.connected).isEmpty();
            assertThat(control.view("director-1").connected()).isFalse();
        }
    }

    @Test
    void aCertificateIsRenewedBeforeItExpires() {
        control.close();
        control = TestControlChannel.openWithClockBehind(folder, "older", Duration.ofDays(300));
        try (var sidecar = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            sidecar.awaitConnected(control);

            ConnectionFaults.await("a second certificate", () -> sidecar.identities.size() == 2);
            var first = sidecar.identities.getFirst();
            var second = sidecar.identities.getLast();
            assertThat(second.key()).isEqualTo(first.key());
            assertThat(second.chain().getFirst().getSerialNumber())
                    .isNotEqualTo(first.chain().getFirst().getSerialNumber());
        }
    }

    @Test
    void aTooLongMessageEndsOnlyItsOwnStream() {
        try (var good = RecordingSidecar.of("director-2", folder, control.newEnrolmentKey("director-2"), control);
                var client = new MisbehavingSidecar(control, enrol("director-1"))) {
            good.awaitConnected(control);
            client.send(hello("director-1"));
            control.awaitConnected("director-1");

            client.send(FromSidecar.newBuilder()
                    .setStatus(Status.newBuilder().setVersion("x".repeat(ControlChannelServer.MESSAGE_BYTES_MAX + 1)))
                    .build());

            assertThat(client.awaitEnd()).isEqualTo(GrpcStatus.RESOURCE_EXHAUSTED);
            control.awaitNotConnected("director-1");
            good.awaitConnected(control);
        }
    }

    @Test
    void aStreamAboveTheLimitIsRejectedUntilAnotherEnds() {
        control.close();
        control = TestControlChannel.openWithStreamLimit(folder, "narrow", 2);
        try (var log = CapturedWarnings.of(LOGGER);
                var sidecarLog = CapturedWarnings.of("dev.usher.membership.channel");
                var first = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control);
                var second =
                        RecordingSidecar.of("director-2", folder, control.newEnrolmentKey("director-2"), control)) {
            first.awaitConnected(control);
            second.awaitConnected(control);

            try (var third =
                    RecordingSidecar.of("director-3", folder, control.newEnrolmentKey("director-3"), control)) {
                log.await("unidentified sidecar at 127.0.0.1 rejected: streams: 3 (expected: at most 2)");
                try (var client = new MisbehavingSidecar(control, third.identity())) {
                    client.send(hello("director-3"));
                    assertThat(client.awaitEnd()).isEqualTo(GrpcStatus.RESOURCE_EXHAUSTED);
                }
                sidecarLog.await("RESOURCE_EXHAUSTED: streams: 3 (expected: at most 2); trying again");
                assertThat(log.lines().stream().filter(line -> line.contains("rejected: streams")))
                        .hasSize(1);
                assertThat(third.connected).isEmpty();
                control.awaitConnected("director-1");
                control.awaitConnected("director-2");

                second.client().announceShutdown(false);

                Eventually.holds("the third is connected", Duration.ofSeconds(60), () -> !third.connected.isEmpty());
                first.awaitConnected(control);
                control.awaitNotConnected("director-2");
            }
        }
    }

    @Test
    void aNewerStreamReplacesTheOlderOne() {
        try (var sidecar =
                RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control, control)) {
            ConnectionFaults.await("goodbye", () -> sidecar.goodbyes.contains("replaced by a newer stream"));
            assertThat(control.view("director-1").connected()).isTrue();
        }
    }

    @Test
    void aCloneCutsNobodyOffAndNeitherIsOrderedToInstall() throws IOException {
        try (var first = RecordingSidecar.of("director-1", folder, control.newEnrolmentKey("director-1"), control)) {
            first.awaitConnected(control);
            var copy = Files.createDirectories(folder.resolve("copy").resolve("director-1"));
            Files.copy(folder.resolve("director-1").resolve("identity.pem"), copy.resolve("identity.pem"));
            try (var second = RecordingSidecar.of("director-1", folder.resolve("copy"), null, control)) {
                second.awaitConnected(control);

                order(Update.Order.INSTALL);
                order(Update.Order.CANCEL);

                ConnectionFaults.await("an order", () -> !second.directives.isEmpty());
                assertThat(second.directives).extracting(Directive::getId).containsExactly("CANCEL");
                assertThat(first.directives).isEmpty();
                assertThat(first.goodbyes).isEmpty();
                assertThat(Objects.requireNonNull(control.view("director-1").sidecarReport())
                                .updateStatus()
                                .getDuplicates())
                        .isEqualTo("127.0.0.1 and 127.0.0.1");
            }
            ConnectionFaults.await("the first is back", () -> first.welcomes.get() > 1);
            order(Update.Order.INSTALL);
            ConnectionFaults.await(
                    "the order to install",
                    () -> first.directives.stream()
                            .anyMatch(each -> each.getId().equals("INSTALL")));
        }
    }

    private void order(Update.Order order) {
        var directive = Directive.newBuilder()
                .setId(order.name())
                .setUpdate(Update.newBuilder().setOrder(order));
        control.server().sendUpdate(new DirectorName("director-1"), directive.build());
    }

    private RecordingSidecar sidecarBehind(BreakableTcpProxy proxy) {
        return RecordingSidecar.withGateways(
                "director-1",
                folder,
                control.newEnrolmentKey("director-1"),
                List.of(new ControlChannelClientSettings.GatewayAddress("127.0.0.1", proxy.port(), control.caFile())));
    }

    private static String address(BreakableTcpProxy proxy) {
        return "127.0.0.1:" + proxy.port();
    }

    private Duration timeUntilDisconnected() {
        return ConnectionFaults.await(
                "director-1 not connected", () -> !control.view("director-1").connected());
    }

    /// Enrols a sidecar, closes it, and returns its identity.
    private SidecarIdentity enrol(String director) {
        try (var sidecar = RecordingSidecar.of(director, folder, control.newEnrolmentKey(director), control)) {
            sidecar.awaitConnected(control);
            return sidecar.identities.getFirst();
        } finally {
            control.awaitNotConnected(director);
        }
    }

    private static FromSidecar hello(String director) {
        return FromSidecar.newBuilder()
                .setHello(Hello.newBuilder().setDirector(director))
                .build();
    }
}
