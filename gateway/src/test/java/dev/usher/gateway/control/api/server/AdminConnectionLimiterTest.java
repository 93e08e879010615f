package dev.usher.gateway.control.api.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdminConnectionLimiterTest {

    private final AdminConnectionLimiter limiter = new AdminConnectionLimiter();

    @Test
    void aBrowserKeepsItsSixConnectionsAmongStrangersWithOneEach() {
        var strangers = IntStream.range(0, AdminConnectionLimiter.MAX)
                .mapToObj(number -> connect("192.0.2." + number))
                .toList();

        var browser =
                IntStream.range(0, 6).mapToObj(_ -> connect("198.51.100.1")).toList();
        connect("203.0.113.1");

        assertThat(browser).allMatch(Channel::isOpen);
        assertThat(strangers.subList(0, 7)).noneMatch(Channel::isOpen);
    }

    @Test
    void anAddressWithMoreConnectionsLosesItsOwn() {
        var oldest = connect("198.51.100.1");

        var flood = IntStream.range(0, AdminConnectionLimiter.MAX)
                .mapToObj(_ -> connect("192.0.2.1"))
                .toList();

        assertThat(oldest.isOpen()).isTrue();
        assertThat(flood.getFirst().isOpen()).isFalse();
    }

    private Channel connect(String address) {
        var channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
            }
        };
        limiter.add(channel);
        return channel;
    }
}
