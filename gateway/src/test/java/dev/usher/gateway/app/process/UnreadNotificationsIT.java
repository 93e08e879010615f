package dev.usher.gateway.app.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.foundation.time.Eventually;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class UnreadNotificationsIT {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNotificationThatSystemdHasNoRoomForIsSentLater() throws IOException {
        Epoll.ensureAvailability();
        var name = "usher-test-" + UUID.randomUUID();
        var systemd = Socket.newSocketDomainDgram();
        try {
            systemd.bind(new DomainSocketAddress('\0' + name));
            fill('\0' + name);
            var notifier = new SystemdNotifier("@" + name);

            notifier.ready(7);
            notifier.stopping(Duration.ofSeconds(1));

            var received = new ArrayList<String>();
            Eventually.holds("two notifications arrive", Duration.ofSeconds(30), () -> {
                for (var message = receive(systemd); !message.isEmpty(); message = receive(systemd)) {
                    received.add(message);
                }
                received.removeIf("x"::equals);
                return received.size() == 2;
            });
            assertThat(received).containsExactly("MAINPID=7\nREADY=1", "STOPPING=1\nEXTEND_TIMEOUT_USEC=1000000");
        } finally {
            systemd.close();
        }
    }

    /// One sender's buffer may be smaller than the receiver's queue, so new senders follow until one can send nothing.
    private static void fill(String address) throws IOException {
        var message = ByteBuffer.allocateDirect(1).put((byte) 'x');
        for (int sent = 1; sent > 0; ) {
            var sender = Socket.newSocketDomainDgram();
            sent = 0;
            while (sender.sendToDomainSocket(message, 0, 1, address.getBytes(US_ASCII)) > 0) {
                sent++;
            }
            sender.close();
        }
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
