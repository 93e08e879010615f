package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `gateway.event_loops`, also across a takeover.
@Tag("full")
class EventLoopCountIT {
    private static final int DEVICES = 40;

    @Test
    @Tag("soak")
    @Tag("upgrades")
    void aSuccessorWithFewerEventLoopsReadsAllUdpSockets(@TempDir Path folder) throws Exception {
        try (var gateway = new ReplaceableGateway(folder)) {
            gateway.edit("shutdown: {ready_delay: 1s", "event_loops: 5, shutdown: {ready_delay: 0s");
            var first = gateway.takeOver();
            long threadsBefore = eventLoopThreads(first);

            gateway.edit("event_loops: 5", "event_loops: 1");
            var second = gateway.takeOver();
            assertThat(first.exitCode(90)).isZero();
            for (int i = 0; i < DEVICES; i++) {
                try (var device = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                    device.send(new DatagramPacket(new byte[] {'x'}, 1, device.getLocalAddress(), gateway.syslog));
                }
            }

            assertThat(eventLoopThreads(second)).isEqualTo(threadsBefore - 4);
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
            Eventually.holds(
                    "all datagrams arrive",
                    ReplaceableGateway.LIMIT,
                    () -> gateway.datagrams().size() == DEVICES);
        }
    }

    /// Those of the management API and the control channel count too.
    private static long eventLoopThreads(JavaProcess process) throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.filter(EventLoopCountIT::isEventLoop).count();
        }
    }

    private static boolean isEventLoop(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith("vert.x-e");
        } catch (IOException _) {
            // The thread has ended meanwhile.
            return false;
        }
    }
}
