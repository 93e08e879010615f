package dev.usher.foundation.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("its processes keep the closed sockets of other tests open")
class FreePortsIT {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aReservedPortIsHeldAndRefusesConnectionsBeforeAndAfterItsServer() throws IOException {
        int port = FreePorts.reserveConsecutive(1);
        assertHeld(port);

        new ServerSocket(port, 1, LOOPBACK).close();
        FreePorts.awaitTcpClosed(port);

        assertHeld(port);
    }

    @Test
    void allPortsOfARowOrOfAPatternAreHeld() throws IOException {
        int first = FreePorts.reserveConsecutive(3);
        int offset = FreePorts.reserveWithOffset(List.of(5_000, 9_000));

        for (int port : List.of(first, first + 1, first + 2, offset + 5_000, offset + 9_000)) {
            assertHeld(port);
        }
    }

    @Test
    void aServerRestartsOnItsPortWhileProcessesStart() throws IOException {
        int port = FreePorts.reserveConsecutive(1);

        ProcessStarts.repeatDuring(() -> {
            try (var server = new ServerSocket(port, 1, LOOPBACK);
                    var datagrams = new DatagramSocket(port, LOOPBACK)) {
                assertThat(List.of(server.getLocalPort(), datagrams.getLocalPort()))
                        .containsOnly(port);
            }
            FreePorts.awaitTcpClosed(port);
            FreePorts.awaitUdpClosed(port);
        });
    }

    private static void assertHeld(int port) throws IOException {
        assertThatThrownBy(() -> new Socket(LOOPBACK, port).close()).isInstanceOf(ConnectException.class);
        for (var address : List.of("127.0.0.1", "127.0.0.2")) {
            try (var other = new Socket()) {
                assertThatThrownBy(() -> other.bind(new InetSocketAddress(address, port)))
                        .isInstanceOf(BindException.class);
            }
        }
    }
}
