package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real event loops and sockets, with a [ReadBatching] whose clock only the test advances.
class ReadBatchingIT {
    private final FakeTicker time = new FakeTicker();
    private final AtomicInteger pauses = new AtomicInteger();
    private final ReadBatching batching = new ReadBatching(time, pauses::incrementAndGet);

    @Test
    void theEventLoopsOfAGatewayPauseUnderAFleet() {
        var vertx = EventLoopFactory.forDataPlane(1, true);
        try {
            vertx.runOnContext(_ -> beginPausing());

            ConnectionFaults.await("a pause", () -> pauses.get() > 0);
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void thePausesCanBeTurnedOff() {
        var vertx = EventLoopFactory.forDataPlane(1, false);
        try {
            var waited = new CompletableFuture<Long>();
            vertx.runOnContext(_ -> {
                beginPausing();
                vertx.setTimer(20, waited::complete);
            });
            waited.join();

            assertThat(pauses).hasValue(0);
        } finally {
            vertx.close().await();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp"})
    void aClientThatSendsAfterEachResponseEndsThePauses(String protocol) throws IOException {
        var options = TestGatewayOptions.with(StubDirector.answering("one")).eventLoops(1);
        try (var gateway = (protocol.equals("tcp") ? options.listener("protocol: tcp") : options).start();
                var client = RawClient.connect(gateway.port())) {
            gateway.runOnEventLoop(this::beginPausing);
            assertThat(isPausing(gateway)).isTrue();

            for (int request = 0; request < 20; request++) {
                client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").reply();
            }

            assertThat(isPausing(gateway)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"receive_buffer: 64KiB", "receive_buffer: 1MiB", "batch_delay: 0s"})
    void aUdpListenerWhoseDatagramsMustNotWaitEndsThePauses(String setting) throws IOException {
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                        .eventLoops(1)
                        .listener("protocol: udp, timeouts: {queue: 100ms}, " + setting)
                        .start();
                var device = new DatagramSocket()) {
            device.send(new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), gateway.port()));
            gateway.runOnEventLoop(this::beginPausing);
            ConnectionFaults.await("no pauses", () -> !isPausing(gateway));
        }
    }

    @Test
    void aReplayEndsThePauses(@TempDir Path dataDir) throws IOException {
        try (var director = new SocketDirector("a");
                var gateway = TestGatewayOptions.with()
                        .eventLoops(1)
                        .directors(director)
                        .listener("protocol: tcp, framing: auto, spool: {size: 1MiB}")
                        .dataDir(dataDir)
                        .start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            try (var device = RawClient.connect(gateway.port())) {
                device.send("message\n");
            }
            ConnectionFaults.await("spooled", () -> gateway.ledger().spooled() == 1);
            gateway.runOnEventLoop(this::beginPausing);

            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("message\n");
            assertThat(isPausing(gateway)).isFalse();
        }
    }

    private void beginPausing() {
        ReadBatching.OF_THREAD.set(batching);
        var fleet = Stream.generate(ReadBatching.History::new).limit(200).toList();
        fleet.forEach(batching::onRead);
        time.advance(Duration.ofSeconds(1));
        fleet.forEach(batching::onRead);
    }

    private boolean isPausing(TestGateway gateway) {
        return CompletableFuture.supplyAsync(batching::isPausing, gateway::runOnEventLoop)
                .join();
    }
}
