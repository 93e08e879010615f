package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class SocketErrorTextTest {

    @Test
    void aResetIsDescribedWithoutTheSystemCall() {
        Epoll.ensureAvailability();

        assertThat(SocketErrorText.of(Errors.newIOException("recvAddress", Errors.ERRNO_ECONNRESET_NEGATIVE)))
                .isEqualTo("Connection reset by peer");
    }

    @Test
    void anErrorThatHasOnlyANumberKeepsIt() {
        assertThat(SocketErrorText.of(new IOException("bind(..) failed with error(-13)")))
                .isEqualTo("bind(..) failed with error(-13)");
    }

    @Test
    void anErrorWithoutAMessageIsNamedByItsClass() {
        assertThat(SocketErrorText.of(new ClosedChannelException())).isEqualTo("ClosedChannelException");
    }
}
