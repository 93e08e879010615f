package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.FakeTicker;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MovableMeshListenerTest {

    private static final Duration OVERLAP = MovableMeshListener.OVERLAP;

    private final FakeTicker ticker = new FakeTicker();
    private final Map<ServerSocket, Integer> open = new LinkedHashMap<>();
    private final Set<Integer> taken = new HashSet<>();
    private final MovableMeshListener listener = new MovableMeshListener(this::listen, open::remove, ticker);

    private ServerSocket listen(InetSocketAddress address) throws IOException {
        if (taken.contains(address.getPort())) {
            throw new BindException("taken");
        }
        var socket = new ServerSocket();
        open.put(socket, address.getPort());
        return socket;
    }

    @Test
    void thePreviousAddressStaysOpenForAWhile() throws IOException {
        listener.open(loopback(1));

        listener.moveTo(loopback(2));

        assertThat(open.values()).containsExactly(1, 2);
        ticker.advance(OVERLAP);
        assertThat(open.values()).containsExactly(2);
    }

    @Test
    void movingBackKeepsOnlyTheFirstAddressOpen() throws IOException {
        listener.open(loopback(1));
        listener.moveTo(loopback(2));

        listener.moveTo(loopback(1));

        ticker.advance(OVERLAP);
        assertThat(open.values()).containsExactly(1);
    }

    @Test
    void aTakenAddressIsRetriedWhileThePreviousOneStaysOpen() throws IOException {
        listener.open(loopback(1));
        taken.add(2);
        listener.moveTo(loopback(2));
        ticker.advance(OVERLAP.multipliedBy(2));
        assertThat(open.values()).containsExactly(1);

        taken.clear();

        ticker.advance(Duration.ofSeconds(1));
        assertThat(open.values()).containsExactly(1, 2);
        ticker.advance(OVERLAP);
        assertThat(open.values()).containsExactly(2);
    }

    @Test
    void onlyTheLatestAddressesStayOpen() throws IOException {
        listener.open(loopback(1));

        for (int port = 2; port <= 20; port++) {
            listener.moveTo(loopback(port));
        }

        assertThat(open.values()).containsExactly(17, 18, 19, 20).hasSize(MovableMeshListener.OPEN_MAX);
    }

    @Test
    void openingFailsWhenTheAddressIsTaken() {
        taken.add(1);

        assertThatThrownBy(() -> listener.open(loopback(1))).isInstanceOf(BindException.class);
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
