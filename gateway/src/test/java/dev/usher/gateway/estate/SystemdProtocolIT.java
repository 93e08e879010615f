package dev.usher.gateway.estate;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.UdpPeer;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Socket activation and notifications, with a few lines of Python in the place of systemd. `docker/check` runs the
/// units under the real one.
@Tag("full")
class SystemdProtocolIT {

    private static final Duration LIMIT = ReplaceableGateway.LIMIT;

    /// Binds blocking sockets for IPv4 and IPv6, as systemd does, and waits for a client before it starts the command.
    private static final String ACTIVATE = """
            import os, select, socket, sys
            tcp = socket.create_server(("::", int(sys.argv[1])), family=socket.AF_INET6, dualstack_ipv6=True)
            udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            udp.bind(("127.0.0.1", int(sys.argv[2])))
            unused = socket.create_server(("127.0.0.1", 0))
            assert [each.fileno() for each in (tcp, udp, unused)] == [3, 4, 5]
            for each in (tcp, udp, unused):
                each.set_inheritable(True)
            print("listening", flush=True)
            select.select([tcp], [], [])
            os.environ.update(LISTEN_FDS="3", LISTEN_PID=str(os.getpid()), NOTIFY_SOCKET=sys.argv[3])
            os.execv(sys.argv[4], sys.argv[4:])
            """;

    private final List<String> notifications = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    @Test
    @Tag("soak")
    @Tag("upgrades")
    void whatArrivesBeforeTheStartIsServedAndSystemdFollowsATakeover() throws Exception {
        Epoll.ensureAvailability();
        var name = "usher-test-" + UUID.randomUUID();
        var systemd = Socket.newSocketDomainDgram();
        try (var gateway = new ReplaceableGateway(folder);
                var device = new UdpPeer()) {
            systemd.bind(new DomainSocketAddress('\0' + name));
            var udp = new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.syslog);
            var first = gateway.start(
                    List.of("python3", "-c", ACTIVATE, "" + gateway.http, "" + gateway.syslog, "@" + name), "gateway");
            Eventually.holds(
                    "the sockets are bound", LIMIT, () -> first.output().contains("listening"));
            device.send(udp, "early");
            // More than the default receive buffer holds.
            IntStream.range(0, 1000).forEach(_ -> device.send(udp, "x".repeat(60_000)));
            try (var early = RawClient.connect(gateway.http)) {
                early.socket().setSoTimeout((int) LIMIT.toMillis());
                assertThat(gateway.send(early, "/").reply().status()).isEqualTo(200);
            }
            awaitNotification(systemd, "MAINPID=" + first.pid() + "\nREADY=1");
            assertThat(first.output())
                    .containsOnlyOnce("but nothing answers there")
                    .containsPattern("had dropped \\d+ datagrams");
            assertThat(gateway.api.metric("usher_udp_drops_total{listener=\"udp\"}"))
                    .isZero();

            gateway.edit("0.0.0.0:" + gateway.http, "127.0.0.1:" + gateway.http);
            Eventually.holds("the move is refused", LIMIT, () -> first.output().contains("is from systemd"));
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
            gateway.edit("127.0.0.1:" + gateway.http, "0.0.0.0:" + gateway.http);

            var outsider = gateway.start("gateway", "--takeover");
            assertThat(outsider.exitCode(90)).isEqualTo(1);
            assertThat(outsider.output()).contains("expected: systemctl reload");

            var second = gateway.awaitServing(
                    gateway.start(List.of("env", "NOTIFY_SOCKET=@" + name), "gateway", "--takeover"));
            assertThat(first.exitCode(90)).isZero();
            awaitNotification(systemd, "MAINPID=" + second.pid() + "\nREADY=1");
            assertThat(notifications).noneMatch(message -> message.contains("STOPPING"));
            device.send(udp, "late");
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
            Eventually.holds(
                    "both datagrams arrive", LIMIT, () -> gateway.datagrams().containsAll(List.of("early", "late")));

            second.terminate();
            assertThat(second.exitCode(90)).isZero();
            awaitNotification(systemd, "STOPPING=1\nEXTEND_TIMEOUT_USEC=334000000");
        } finally {
            systemd.close();
        }
    }

    private void awaitNotification(Socket systemd, String expected) {
        Eventually.holds("systemd gets " + expected, LIMIT, () -> {
            for (var message = receive(systemd); !message.isEmpty(); message = receive(systemd)) {
                notifications.add(message);
            }
            return notifications.contains(expected);
        });
    }

    private static String receive(Socket systemd) {
        var buffer = ByteBuffer.allocateDirect(256);
        try {
            return US_ASCII.decode(buffer.limit(systemd.recv(buffer, 0, buffer.capacity())))
                    .toString();
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }
}
