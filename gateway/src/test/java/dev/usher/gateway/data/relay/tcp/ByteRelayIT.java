package dev.usher.gateway.data.relay.tcp;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.connectFrom;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.expectReset;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SampleExchanges;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class ByteRelayIT {
    private final SocketDirector first = new SocketDirector("director-1");
    private final SocketDirector second = new SocketDirector("director-2");

    @AfterEach
    void closeDirectors() {
        first.close();
        second.close();
    }

    @Test
    void eachDirectionEndsOnItsOwn() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = first.accept()) {
            write(director, "banner");
            expect(device, "banner");

            write(device, "request");
            device.shutdownOutput();
            assertThat(readToEnd(director)).isEqualTo("request");
            write(director, "late answer");
            director.shutdownOutput();

            assertThat(readToEnd(device)).isEqualTo("late answer");
            var line = gateway.logEntry(0);
            assertThat(line.cause()).isNull();
            assertThat(List.of(line.protocol(), line.bytesIn(), line.bytesOut()))
                    .containsExactly("TCP", 7L, 17L);
            assertThat(gateway.metrics()).contains("usher_bytes_total{direction=\"out\",listener=\"agents\"} 17");
        }
    }

    @Test
    void theDeviceCanStillSendAfterTheDirectorHasEnded() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = first.accept()) {
            director.shutdownOutput();
            assertThat(readToEnd(device)).isEmpty();

            write(device, "more");
            device.shutdownOutput();

            assertThat(readToEnd(director)).isEqualTo("more");
        }
    }

    @Test
    void aDirectorThatDoesNotReadHoldsBackTheDeviceAndThenGetsEveryByte() throws Exception {
        var data = new byte[48 << 20];
        new Random(1).nextBytes(data);
        var options = TestGatewayOptions.withPooledBuffers().directors(first).listener("protocol: tcp");
        try (var gateway = options.bufferBytes(16 << 20).start();
                var device = connect(gateway.port());
                var director = first.accept()) {
            var sending = CompletableFuture.runAsync(() -> send(device, data), Thread::startVirtualThread);

            assertThatThrownBy(() -> sending.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

            assertThat(Arrays.mismatch(director.getInputStream().readNBytes(data.length), data))
                    .isEqualTo(-1);
            sending.join();
        }
    }

    /// They share the pipe of the event loop, and one of them breaks again and again.
    @Test
    void busyConnectionsGetOnlyTheirOwnBytesInBothDirections() throws Exception {
        var options = TestGatewayOptions.withPooledBuffers().directors(first).listener("protocol: tcp");
        var data = new byte[32 << 20];
        new Random(2).nextBytes(data);
        try (var gateway = options.start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            var up = CompletableFuture.runAsync(() -> send(device, data), Thread::startVirtualThread);
            var down = CompletableFuture.runAsync(() -> send(director, data), Thread::startVirtualThread);
            for (int start = 0; start < data.length; start += 4 << 20) {
                try (var other = connect(gateway.port());
                        var breaking = relaying(other)) {
                    var _ = CompletableFuture.runAsync(
                            () -> send(other, new byte[16 << 20]), Thread::startVirtualThread);
                    assertThat(breaking.getInputStream().readNBytes(1 << 20)).isEqualTo(new byte[1 << 20]);
                    ConnectionFaults.reset(breaking);
                }
                var expected = Arrays.copyOfRange(data, start, start + (4 << 20));
                assertThat(Arrays.mismatch(director.getInputStream().readNBytes(4 << 20), expected))
                        .isEqualTo(-1);
                assertThat(Arrays.mismatch(device.getInputStream().readNBytes(4 << 20), expected))
                        .isEqualTo(-1);
            }
            CompletableFuture.allOf(up, down).join();
            device.shutdownOutput();
            director.shutdownOutput();

            gateway.logEntry(8);
            assertThat(gateway.logEntries())
                    .anyMatch(line -> line.bytesIn() == data.length + 1 && line.bytesOut() == data.length);
        }
    }

    private static void send(Socket socket, byte[] data) {
        try {
            socket.getOutputStream().write(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRefusedConnectionGoesToAnotherDirectorWithAllThatWasSent() throws IOException {
        first.kill();
        try (var gateway = gateway("").directors(second).start()) {
            try (var device = connect(gateway.port())) {
                write(device, "all of it");
            }

            assertThat(second.readNextConnection()).isEqualTo("all of it");
            assertThat(gateway.logEntry(0).retries()).isOne();
            assertThat(gateway.ejected()).containsExactly(gateway.directorState("director-1"));
        }
    }

    @Test
    void withoutAHealthyDirectorTheConnectionIsReset() throws IOException {
        try (var gateway = gateway("").start()) {
            gateway.setHealth("director-1", DirectorHealth.DOWN);

            try (var device = connect(gateway.port())) {
                expectReset(device);
            } catch (SocketException _) {
                // The reset came before connecting had returned.
            }

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.NO_HEALTHY_DIRECTOR);
        }
    }

    @Test
    void aDirectorsResetReachesTheDevice() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            ConnectionFaults.reset(director);

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_RESET);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("Connection reset by peer");
        }
    }

    @Test
    void whatADeviceSentBeforeItsResetIsDelivered() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            write(device, "last words");
            ConnectionFaults.reset(device);

            assertThat(readToEnd(director)).isEqualTo("last words");
        }
    }

    @Test
    void aDrainLetsTheConnectionGoOnUntilItsDeadline() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            gateway.drain("director-1", Duration.ofHours(1));
            write(device, "still here");
            expect(director, "still here");
            assertThat(gateway.directorState("director-1").inFlight()).isOne();

            gateway.drain("director-1", Duration.ZERO);

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_DRAINED);
        }
    }

    @Test
    void aChangedAllowListEndsTheConnection() throws IOException {
        try (var gateway = gateway("").start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            gateway.changeAccess(SampleExchanges.sources("10.0.0.0/8"), TokenDigestIndex.EMPTY);

            expectReset(device);
            expectReset(director);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    @Test
    void aDirectorsFormerPortKeepsItsConnectionsUntilTheDeadline() throws IOException {
        try (var gateway = gateway("").ticker(new SkippingTicker()).start();
                var device = connect(gateway.port());
                var director = relaying(device)) {
            gateway.changeDirector("director-1", _ -> SampleClusters.director("director-1", second.port()));
            gateway.awaitReauthorised();
            assertThat(gateway.markDown("director-1", RejectionCause.DIRECTOR_TIMEOUT))
                    .isZero();
            write(device, "still here");
            expect(director, "still here");

            gateway.passSilence(Duration.ofSeconds(30));

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ROUTE_CHANGED);
        }
    }

    @Test
    void aStreamStaysWithASilentDirectorUntilAnotherHasBeenAbleToServeForTheDrainTimeout() throws IOException {
        var options = TestGatewayOptions.with()
                .director("director-1", first.port())
                .director("director-2", second.port())
                .listener("protocol: tcp")
                .ticker(new SkippingTicker());
        try (var gateway = options.start()) {
            gateway.setHealth("director-2", DirectorHealth.DOWN);
            try (var device = connect(gateway.port());
                    var director = relaying(device)) {
                assertThat(gateway.markDown("director-1", RejectionCause.DIRECTOR_TIMEOUT))
                        .isZero();
                gateway.passSilence(Duration.ofMinutes(5));
                gateway.awaitPeriodicRun();
                gateway.setHealth("director-2", DirectorHealth.UP);
                gateway.passSilence(Duration.ofSeconds(20));
                gateway.awaitPeriodicRun();
                write(device, "still here");
                expect(director, "still here");

                gateway.passSilence(Duration.ofSeconds(10));

                expectReset(device);
                assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_TIMEOUT);
            }
        }
    }

    @Test
    void aSilentConnectionEnds() throws IOException {
        try (var gateway = gateway(", timeouts: {idle: 1s}").start();
                var device = connect(gateway.port())) {
            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.IDLE_TIMEOUT);
        }
    }

    @Test
    void aHalfClosedConnectionHasTheShorterTimeoutAndStillDeliversItsBytes() throws IOException {
        try (var gateway = gateway(", timeouts: {response: 200ms}").start();
                var device = connect(gateway.port())) {
            write(device, "x".repeat(400_000));
            device.shutdownOutput();

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.IDLE_TIMEOUT);
            assertThat(first.readNextConnection()).hasSize(400_000);
        }
    }

    @Test
    void theAllowListAndTheLimitsApplyAtAccept() throws IOException {
        var options = gateway(", limits: {connections_per_source: 1}").connectionAllowList("127.0.0.1");
        try (var gateway = options.start();
                var device = connect(gateway.port());
                var _ = relaying(device)) {
            try (var another = connect(gateway.port());
                    var stranger = connectFrom("127.0.0.2", gateway.port())) {
                assertThat(readToEnd(another) + readToEnd(stranger)).isEmpty();
            }

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.SOURCE_LIMIT);
            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    /// The Director's side of `device`, once bytes have passed.
    private Socket relaying(Socket device) throws IOException {
        write(device, "x");
        var director = first.accept();
        expect(director, "x");
        return director;
    }

    @Test
    void closeTcpSendsADeviceToADirectorThatJoinsAndLosesNoByte() throws Exception {
        var options = gateway("")
                .directors(second)
                .rebalance(new RebalanceSettings(false, 100, Duration.ZERO, Duration.ZERO, true));
        try (var gateway =
                options.policy(BalancingPolicy.WEIGHTED).weights(1, 1000).start()) {
            gateway.setHealth(second.name(), DirectorHealth.DOWN);
            try (var device = connect(gateway.port());
                    var director = first.accept()) {
                gateway.setHealth(second.name(), DirectorHealth.UP);
                Eventually.holds(
                        "the connection is counted",
                        Duration.ofSeconds(30),
                        () -> gateway.metrics()
                                .lines()
                                .anyMatch(line -> line.matches("usher_stream_imbalance_ratio.* 100[01].*")));
                gateway.dataPlane()
                        .rebalancer()
                        .request(gateway.directorState(first.name()).cluster());

                assertThat(readToEnd(device)).isEmpty();
                write(director, "late acknowledgement");
                write(device, "on its way");
                device.shutdownOutput();
                assertThat(readToEnd(director)).isEqualTo("on its way");
            }
            assertThat(gateway.logEntry(0).cause()).isNull();
            try (var device = connect(gateway.port());
                    var director = second.accept()) {
                write(device, "again");
                expect(director, "again");
            }
        }
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with().directors(first).listener("protocol: tcp" + settings);
    }
}
