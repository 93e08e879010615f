package dev.usher.gateway.data.health;

import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.membership.probe.ProbeListener;
import dev.usher.membership.probe.ProbeResult;
import dev.usher.membership.probe.ProbeResult.Cause;
import dev.usher.membership.time.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Checks an ejected UDP port by empty datagrams: it passes when none of them is refused. So no datagram of a Device
/// is risked to find out. *Thread-safe:* each check runs on a virtual thread, one at a time.
final class DirectorUdpPortCheck implements HealthCheckScheduler.RepeatedCheck {
    /// Together longer than a second, as Linux refuses only one datagram a second of the same sender.
    private static final int DATAGRAMS = 5;
    private static final int WAIT_MILLIS = 275;
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final EndpointHealth.Address address;
    private final ProbeListener listener;
    private final AtomicBoolean running = new AtomicBoolean();
    private final Timers.ScheduledTask timer;
    private volatile boolean stopped;
    /// Whether the last check passed. The following ones then send a single datagram.
    private volatile boolean passed;

    DirectorUdpPortCheck(EndpointHealth.Address address, Timers timers, ProbeListener listener) {
        this.address = address;
        this.listener = listener;
        this.timer = timers.every(INTERVAL, this::runNow);
    }

    @Override
    public void runNow() {
        if (!stopped && running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("udp-port-check").start(() -> {
                var result = check();
                passed = result.ok();
                running.set(false);
                if (!stopped) {
                    listener.onResult(result);
                }
            });
        }
    }

    @Override
    public void stop() {
        stopped = true;
        timer.cancel();
    }

    private ProbeResult check() {
        try (var socket = new DatagramSocket()) {
            socket.connect(InetAddress.getByName(address.host()), address.port());
            socket.setSoTimeout(WAIT_MILLIS);
            for (int i = passed ? 1 : DATAGRAMS; i > 0 && !stopped; i--) {
                sendAndWait(socket);
            }
            return new ProbeResult(Cause.ANSWERED, "the UDP port refuses no datagram", 0);
        } catch (IOException | UncheckedIOException failure) {
            return new ProbeResult(Cause.REFUSED, failure.toString(), 0);
        }
    }

    private static void sendAndWait(DatagramSocket socket) throws IOException {
        socket.send(new DatagramPacket(new byte[0], 0));
        try {
            socket.receive(new DatagramPacket(new byte[1], 1));
        } catch (SocketTimeoutException _) {
            // An open port need not answer.
        }
    }
}
