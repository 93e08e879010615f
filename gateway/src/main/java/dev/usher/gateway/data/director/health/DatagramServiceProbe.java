package dev.usher.gateway.data.director.health;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.probe.Probe;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.time.Ticker;
import io.netty.channel.ChannelException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/// The `tcp` check of a service that gets only datagrams. A refused connection shows that the machine lives, and ICMP
/// shows whether the UDP port is closed.
///
/// Traffic usually gets those ICMP errors, so that the collector need not see the check. The check tests the UDP port
/// itself if the previous check was accepted or has failed, because a collector that takes both protocols refuses
/// connections only when it has stopped. *Not thread-safe:* one check runs at a time, and blocks.
final class DatagramServiceProbe {
    /// When a refused connection is followed by a test of the UDP port.
    enum UdpTest {
        /// The port is tested only if the previous check had another result.
        AFTER_A_CHANGE,
        /// The port is tested at each check, because traffic cannot stand in for it.
        ALWAYS
    }

    private final ProbeTarget target;
    private final UdpTest udpTest;
    private final HostLookup host;
    private boolean first = true;
    /// Whether the last check has passed with a refused connection.
    private boolean onlyUdp;

    DatagramServiceProbe(ProbeTarget target, UdpTest udpTest) {
        this.target = target;
        this.udpTest = udpTest;
        this.host = HostLookup.of(target.host());
    }

    /// Runs one check. The result's duration is that of the connection alone.
    ProbeResult run(Duration timeout) {
        var result = check(timeout);
        first = false;
        return result;
    }

    private ProbeResult check(Duration timeout) {
        // A check by name tries all addresses, and takes each refusal as a reason to look the name up.
        var address = host.address();
        if (!onlyUdp || address == null) {
            var byName = new Probe(target, timeout, Ticker.system()).run();
            address = host.address();
            if (byName.cause() != Cause.REFUSED || address == null) {
                return byName;
            }
        }
        // Only a refusal by the address that gets the datagrams counts.
        var inUse = new ProbeTarget.Tcp(address.getHostAddress(), target.port(), null);
        var result = new Probe(inUse, timeout, Ticker.system()).run();
        if (result.cause() != Cause.REFUSED) {
            onlyUdp &= result.cause() == Cause.LOCAL_LIMIT;
            return result;
        }
        boolean tests = udpTest == UdpTest.ALWAYS || !(first || onlyUdp);
        onlyUdp = !tests || takesDatagrams(address);
        return onlyUdp
                ? new ProbeResult(Cause.ANSWERED, "the machine answers", result.durationNanos())
                : new ProbeResult(Cause.REFUSED, "the port is closed for TCP and UDP", result.durationNanos());
    }

    private boolean takesDatagrams(InetAddress address) {
        try {
            EmptyDatagrams.sendAndWait(new InetSocketAddress(address, target.port()), onlyUdp, new CountDownLatch(1));
            return true;
        } catch (IOException | ChannelException | InterruptedException _) {
            return false;
        }
    }
}
