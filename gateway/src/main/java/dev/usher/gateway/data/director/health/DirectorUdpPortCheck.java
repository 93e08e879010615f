package dev.usher.gateway.data.director.health;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.probe.Probe;
import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.probe.RepeatedCheck;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.data.director.EndpointHealth;
import io.netty.channel.ChannelException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/// Checks an ejected UDP port by empty datagrams: it passes when none of them is refused. So no datagram of a Device
/// is risked to find out. *Thread-safe:* each check runs on a virtual thread, one at a time.
final class DirectorUdpPortCheck implements RepeatedCheck {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final EndpointHealth.Address address;
    private final HostLookup host;
    private final ProbeListener listener;
    private final AtomicBoolean running = new AtomicBoolean();
    private final Timers.ScheduledTask timer;
    private final CountDownLatch stopped = new CountDownLatch(1);
    /// Whether the last check passed, in which case the next check sends only one datagram.
    private volatile boolean passed;

    DirectorUdpPortCheck(EndpointHealth.Address address, Timers timers, ProbeListener listener) {
        this.address = address;
        this.host = HostLookup.of(address.host());
        this.listener = listener;
        this.timer = timers.every(INTERVAL, this::checkNow);
    }

    @Override
    public void checkNow() {
        if (stopped.getCount() > 0 && running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("udp-port-check").start(() -> {
                var result = check();
                passed = result.ok();
                running.set(false);
                if (stopped.getCount() > 0) {
                    listener.onResult(result);
                }
            });
        }
    }

    @Override
    public void close() {
        stopped.countDown();
        timer.cancel();
    }

    private ProbeResult check() {
        var target = host.address();
        if (target == null) {
            return new ProbeResult(
                    Cause.UNRESOLVED, String.valueOf(host.noAddress().getMessage()), 0);
        }
        try {
            EmptyDatagrams.sendAndWait(new InetSocketAddress(target, address.port()), passed, stopped);
            return new ProbeResult(Cause.ANSWERED, "the UDP port refuses no datagram", 0);
        } catch (IOException | ChannelException | InterruptedException failure) {
            var _ = host.onFailure(target, address.port());
            tryOtherAddresses(target);
            return new ProbeResult(Cause.REFUSED, failure.toString(), 0);
        }
    }

    /// Moves the host name to another of its addresses that accepts TCP and refuses no datagram, if there is one.
    /// Health checks may have chosen an address at which only TCP is served. TCP is tested too, since an address
    /// that is gone refuses no datagram either.
    private void tryOtherAddresses(InetAddress refusing) {
        int tcpPort = host.acceptingPort();
        for (var other : host.addresses()) {
            if (tcpPort > 0 && !other.equals(refusing) && servesBoth(other, tcpPort)) {
                host.onConnected(other, tcpPort, refusing);
                return;
            }
        }
    }

    private boolean servesBoth(InetAddress other, int tcpPort) {
        var tcp = new ProbeTarget.Tcp(other.getHostAddress(), tcpPort, null);
        if (!new Probe(tcp, INTERVAL, Ticker.system()).run().ok()) {
            return false;
        }
        try {
            EmptyDatagrams.sendAndWait(new InetSocketAddress(other, address.port()), passed, stopped);
            return stopped.getCount() > 0;
        } catch (IOException | ChannelException | InterruptedException _) {
            return false;
        }
    }
}
