package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;

/// Two Directors, `a` and `b`, and a Device, for tests of a UDP listener.
abstract class UdpFixture {
    private final List<UdpPeer> peers = new ArrayList<>();
    final UdpPeer a = peer("127.0.0.1", FreePorts.reserveConsecutive(1));
    final UdpPeer b = peer("127.0.0.1", FreePorts.reserveConsecutive(1));
    final UdpPeer device = peer("127.0.0.2", 0);

    @AfterEach
    void closePeers() {
        peers.forEach(UdpPeer::close);
    }

    final UdpPeer peer(String host, int port) {
        var peer = new UdpPeer(host, port);
        peers.add(peer);
        return peer;
    }

    /// With Director `a` alone.
    TestGatewayOptions one(String yaml) {
        return TestGatewayOptions.with().director("a", a.port()).listener("protocol: udp, " + yaml);
    }

    /// With both Directors; the first session goes to `a`.
    TestGatewayOptions both(String yaml) {
        return one(yaml).director("b", b.port());
    }

    static void drain(TestGateway gateway, String director) {
        long deadline = Ticker.system().nanos() + Duration.ofHours(1).toNanos();
        gateway.changeDirector(director, one -> one.withEligibility(Eligibility.DRAINING, deadline));
        gateway.awaitReauthorised();
    }

    /// Keeps the event loops from reading while `action` runs, so that they find all datagrams at once.
    static void whileNotReading(TestGateway gateway, Runnable action) {
        var loops = gateway.dataPlane().eventLoops().states();
        var blocked = new CountDownLatch(loops.size());
        var release = new Semaphore(0);
        loops.forEach(loop -> loop.eventLoop.execute(() -> {
            blocked.countDown();
            release.acquireUninterruptibly();
        }));
        try {
            ConnectionFaults.await("the event loops wait", () -> blocked.getCount() == 0);
            action.run();
        } finally {
            release.release(loops.size());
        }
    }

    /// The value of the first metric whose line begins with `name` and has `label`.
    static long metric(TestGateway gateway, String name, String label) {
        var line = Pattern.compile("(?m)^" + name + "\\{.*" + label + ".*} (\\S+)$")
                .matcher(gateway.metrics());
        if (!line.find()) {
            throw new AssertionError("no metric " + name);
        }
        return (long) Double.parseDouble(line.group(1));
    }

    static void awaitMetric(TestGateway gateway, String name, long expected) {
        ConnectionFaults.await(name + " is " + expected, () -> metric(gateway, name, "") == expected);
    }

    static void awaitRefused(TestGateway gateway, String cause, long expected) {
        ConnectionFaults.await(
                expected + " refused for " + cause, () -> metric(gateway, "usher_refused_total", cause) == expected);
    }
}
