package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.SteadyDevices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces a gateway process again and again, while clients of each protocol send and never try twice.
@Tag("soak")
@Tag("upgrades")
class TakeoverUnderLoadIT {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SteadyDevices devices = new SteadyDevices(() -> this.sending);
    private volatile boolean sending = true;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void fiveUpgradesFailNoRequest() throws Exception {
        upgrade(ReplaceableGateway::takeOver, 5);
    }

    @Test
    void anUpgradeFromTheLastReleaseAndTheNextOneFailNoRequest() throws Exception {
        upgrade(gateway -> gateway.start(Release.LAST), 2);
    }

    private void upgrade(Function<ReplaceableGateway, JavaProcess> first, int times) throws Exception {
        try (var gateway = new ReplaceableGateway(folder);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            // On a busy machine, a client of this test can need seconds between connecting and sending.
            Files.writeString(
                    gateway.file, Files.readString(gateway.file).replace("ready_delay: 1s", "ready_delay: 5s"));
            var current = first.apply(gateway);
            var destination = new NumberedEventSender.Destination(
                    SocketFactory.getDefault(), gateway.http, gateway.token.reveal());
            try (var keptAlive = EventLoad.start(4, destination)) {
                var connections = threads.submit(() -> repeat(() -> gateway.post(gateway.http)));
                var probes = threads.submit(() -> repeat(() -> readiness(gateway.admin)));
                var messages = threads.submit(() -> devices.sendByTcp(gateway.syslog));
                var datagrams = threads.submit(() -> devices.sendByUdp(gateway.syslog));
                for (int i = 0; i < times; i++) {
                    var replaced = current;
                    current = gateway.takeOver();
                    assertThat(replaced.exitCode(90)).isZero();
                    assertThat(replaced.output()).contains("0 requests cut").doesNotContain("ERROR");
                    gateway.clearRecords();
                }
                sending = false;

                var events = keptAlive.stop();
                assertThat(events).allMatch(SentEvent::ok);
                assertThat(keptAlive.connectionCount()).isGreaterThanOrEqualTo(4 * (times + 1));
                assertThat(connections.get()).containsOnly(200);
                assertThat(probes.get()).containsOnly(200);
                assertArriveOnce(messages, () -> List.copyOf(gateway.syslogLines));
                assertArriveOnce(datagrams, gateway::datagrams);
                System.out.printf(
                        "%d upgrades failed none of %d requests on kept connections, %d on new ones, %d probes,"
                                + " %d syslog messages, %d datagrams%n",
                        times,
                        events.size(),
                        connections.get().size(),
                        probes.get().size(),
                        messages.get().size(),
                        datagrams.get().size());
            } finally {
                sending = false;
            }
        }
    }

    private static void assertArriveOnce(Future<List<String>> sender, Supplier<List<String>> received)
            throws Exception {
        var sent = sender.get();
        Eventually.holds(
                sent.size() + " arrive",
                ReplaceableGateway.LIMIT,
                () -> received.get().size() >= sent.size());
        assertThat(received.get().stream().sorted().toList())
                .isNotEmpty()
                .isEqualTo(sent.stream().sorted().toList());
    }

    private <T> List<T> repeat(Callable<T> action) throws Exception {
        var results = new ArrayList<T>();
        while (sending) {
            results.add(action.call());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return results;
    }

    private static int readiness(int port) throws IOException {
        try (var client = RawClient.connect(port)) {
            return client.get("/readyz").status();
        }
    }
}
