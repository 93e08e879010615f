package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Closes that look like confirmations and are none.
@Order(1)
@Tag("devices")
class SyslogHoldIT extends HoldCheckScenario {
    @Test
    void aSpoolOutlastsAProxyWithoutItsCollector() throws IOException {
        aSpoolOutlastsEachKindOfProxy(Outage.READS_AND_CLOSES_AFTER_RETRIES);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READS_AND_CLOSES_AFTER_RETRIES")
    @Tag("soak")
    void aSpoolOutlastsEachKindOfProxy(Outage outage) throws IOException {
        first.serve(outage.service);
        try (var gateway = alone(SPOOL)) {
            send(gateway, "a\nb\n");
            await("they are spooled", () -> gateway.ledger().spooled() == 2);
            awaitOutOfRotation(gateway);
            assertThat(gateway.ledger().confirmed()).isZero();
        }
        try (var restarted = alone(SPOOL)) {
            awaitOutOfRotation(restarted);
            assertThat(restarted.ledger().spooled()).isEqualTo(2);

            first.serve(first::collect);

            await("they are confirmed", () -> restarted.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
        }
    }

    @Test
    void whatAProxyHasDiscardedGoesToAnotherDirector() throws IOException {
        first.serve(Outage.CLOSES_AT_THE_END_OF_THE_DATA.service);
        try (var gateway = options("").director("second", second.port()).start()) {
            send(gateway, "a\nb\n");

            await("they arrive", () -> second.lines.size() == 2);

            assertThat(second.lines).containsExactly("a", "b");
            assertThat(gateway.ledger().dropped()).isZero();
            awaitOutOfRotation(gateway);
            gateway.dataPlane().cutAll().join();
        }
    }

    /// A proxy passes that death on as a close in order, and so do syslog-ng and Java's sockets.
    @Test
    void aCollectorThatDiesWhileItIsAskedToConfirmHasNotConfirmed() throws IOException {
        try (var gateway = alone("")) {
            send(gateway, "a\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            first.serve(socket -> {
                if (socket.getInputStream().readAllBytes().length > 0) {
                    first.serve(first::collect);
                    first.endConnections();
                }
            });

            send(gateway, "b\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("a", "b");
        }
    }

    /// A collector that stops in order ends its output on all connections and reads on, and a proxy passes a death
    /// on in the same way.
    @Test
    void aDirectorThatEndsItsOutputOnAllConnectionsHasNotConfirmed() throws IOException {
        try (var gateway = options("").director("second", second.port()).start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            await("it arrives", () -> first.lines.size() == 1);

            first.stopListening();
            first.endOutputs();

            await("it is sent again", () -> second.lines.size() == 1);
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
            gateway.dataPlane().cutAll().join();
        }
    }

    /// Behind a proxy, a connection that syslog-ng rejects at its limit is closed in order, also long after its end.
    @Test
    @Tag("soak")
    void aCollectorThatResumesAndRejectsWhatWaitedHasNotConfirmed() throws IOException {
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 1);
            var resumed = new CompletableFuture<Void>();
            var rejected = new CompletableFuture<Void>();
            first.serve(socket -> {
                resumed.join();
                if (socket.getInputStream().read(new byte[100]) > 0) {
                    socket.close();
                    rejected.complete(null);
                }
                // The collector takes its connections in order.
                rejected.join();
            });
            send(gateway, "b\n");
            await("it is written", () -> gateway.messages(Count.RELAYED) == 2);
            gateway.awaitPeriodicRun();

            first.serve(first::collect);
            resumed.complete(null);

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("<13>1", "b");
        }
    }

    /// A busy proxy can pass the collector's rejection on later than the answer to a younger connection.
    @Test
    @Tag("soak")
    void aCloseAmongRejectionsIsNoConfirmation() throws IOException {
        try (var gateway = alone("");
                var device = connect(gateway.port())) {
            sendOneByOne(gateway, 1);
            var asked = new CompletableFuture<Void>();
            var rejected = new CompletableFuture<Void>();
            first.serve(socket -> {
                var start = new String(socket.getInputStream().readNBytes(2), StandardCharsets.UTF_8);
                if (start.equals("a\n")) {
                    asked.join();
                    first.serve(first::collect);
                    socket.close();
                    rejected.complete(null);
                } else if (start.equals("b\n") && socket.getInputStream().read() < 0) {
                    asked.complete(null);
                    rejected.join();
                }
            });

            write(device, "a\n");
            await("it is written", () -> gateway.messages(Count.RELAYED) == 2);
            send(gateway, "b\n");

            await("all are confirmed", () -> gateway.ledger().confirmed() == 3);
            assertThat(first.lines).containsExactlyInAnyOrder("<13>1", "a", "b");
        }
    }

    /// As nginx does with `proxy_half_close on`, which looks like a collector that asks its senders to leave.
    @Test
    @Tag("soak")
    void aRejectionThatIsPassedOnAsAHalfCloseIsNoConfirmation() throws IOException {
        try (var gateway = alone("");
                var device = connect(gateway.port())) {
            sendOneByOne(gateway, 1);
            first.serve(socket -> {
                if (socket.getInputStream().read() >= 0) {
                    first.serve(first::collect);
                    socket.shutdownOutput();
                    socket.getInputStream().readAllBytes();
                }
            });

            write(device, "a\n");

            await("it is confirmed", () -> gateway.ledger().confirmed() == 2);
            assertThat(first.lines).containsExactly("<13>1", "a");
        }
    }

    /// As HAProxy does with `tcp-request inspect-delay`: it holds empty connections by itself.
    @Test
    @Tag("soak")
    void aProxyThatConnectsAtTheFirstByteHasNotConfirmedByGivingUp() throws IOException {
        var attempts = new AtomicInteger();
        first.serve(socket -> {
            if (socket.getInputStream().read(new byte[100]) > 0) {
                Outage.READS_AND_CLOSES_AFTER_RETRIES.service.serve(socket);
                attempts.incrementAndGet();
            }
        });
        try (var gateway = alone(", messages: {confirm_interval: 2s}")) {
            send(gateway, "a\n");
            await("it has failed often", () -> attempts.get() > 5);
            assertThat(gateway.ledger().waiting()).isOne();

            first.serve(first::collect);

            await("it is confirmed", () -> gateway.ledger().confirmed() == 1);
            assertThat(first.lines).containsExactly("a");
        }
    }
}
