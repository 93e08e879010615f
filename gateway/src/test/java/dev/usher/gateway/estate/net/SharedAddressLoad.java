package dev.usher.gateway.estate.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.estate.net.SharedAddressLedger.Client;
import dev.usher.gateway.estate.net.SharedAddressLedger.Protocol;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Clients that send numbered events to the shared address, each on a connection that it keeps until it breaks.
///
/// HTTP and gRPC clients repeat an event until it is answered. They wait 10 s for an answer, so they recover in time
/// only
/// if their connection is reset. Syslog repeats only a message whose write failed, as Devices do; UDP repeats nothing.
/// *Thread-safe.*
final class SharedAddressLoad implements AutoCloseable {
    static final String SYSLOG_HEADER = "<13>1 - device test - - - ";
    static final List<Client> CLIENTS = Stream.of(Protocol.values())
            .flatMap(protocol -> IntStream.range(0, 2).mapToObj(index -> new Client(protocol, index)))
            .toList();

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int CONNECT_MILLIS = 1000;
    private static final int UDP_REPLY_MILLIS = 100;
    private static final int LAST_UDP_REPLY_MILLIS = 5000;

    private final SharedAddressLedger ledger;
    private final String address;
    private final List<Thread> threads;
    private volatile boolean finishing;
    private volatile boolean closed;

    private interface Sender {
        void send(int number) throws IOException;
    }

    /// @param address the shared address, or a gateway's own
    SharedAddressLoad(SharedAddressEstate estate, String address) {
        this.ledger = estate.ledger;
        this.address = address;
        this.threads = CLIENTS.stream()
                .map(client ->
                        estate.network.startThread(SharedAddressEstate.CLIENT, client.toString(), () -> run(client)))
                .toList();
    }

    /// Stops each client after an event that is complete, so that nothing is on its way.
    void finish() {
        finishing = true;
        Eventually.holds(
                "the clients have finished",
                SharedAddressEstate.LIMIT,
                () -> threads.stream().noneMatch(Thread::isAlive)
                        && CLIENTS.stream().allMatch(ledger::isSettled));
    }

    private void run(Client client) {
        int number = ledger.create(client);
        while (!closed) {
            try (var socket = new Socket();
                    var datagrams = new DatagramSocket()) {
                var sender = connect(client.protocol(), socket, datagrams);
                while (!closed) {
                    sender.send(number);
                    if (finishing && (client.protocol() != Protocol.UDP || ledger.isSettled(client))) {
                        return;
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                    number = ledger.create(client);
                }
            } catch (IOException _) {
                ledger.onFailure(number);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private Sender connect(Protocol protocol, Socket socket, DatagramSocket datagrams) throws IOException {
        return switch (protocol) {
            case HTTP -> http(RawClient.connect(connect(socket, SharedAddressDirector.HTTP_PORT)));
            case GRPC -> grpc(RawHttp2Connection.connect(connect(socket, SharedAddressDirector.HTTP_PORT)));
            case SYSLOG_TCP -> syslog(RawClient.connect(connect(socket, SharedAddressDirector.SYSLOG_PORT)));
            case UDP -> udp(datagrams);
        };
    }

    private Socket connect(Socket socket, int port) throws IOException {
        socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
        return socket;
    }

    private Sender http(RawClient connection) {
        return number -> {
            var response = connection.post("/events", Integer.toString(number));
            require(response.status() == 200, response);
            ledger.onCompletion(number);
        };
    }

    private Sender grpc(RawHttp2Connection connection) {
        var streams = new AtomicInteger(1);
        return number -> {
            int stream = streams.getAndAdd(2);
            var message = Integer.toString(number);
            var response = connection
                    .request(
                            stream,
                            "POST",
                            "/test.Events/Send",
                            false,
                            "content-type: application/grpc",
                            "te: trailers")
                    .data(stream, "\0\0\0\0" + (char) message.length() + message, true)
                    .response(stream);
            require("0".equals(response.trailers().get("grpc-status")), response);
            connection.windowUpdate(0, response.body().length());
            ledger.onCompletion(number);
        };
    }

    private static Sender syslog(RawClient connection) {
        return number -> connection.send(SYSLOG_HEADER + number + "\n");
    }

    /// The socket is connected, so it takes only replies that come from the shared address.
    private Sender udp(DatagramSocket socket) throws IOException {
        socket.connect(new InetSocketAddress(address, SharedAddressDirector.UDP_PORT));
        return number -> {
            var request = Integer.toString(number).getBytes(ISO_8859_1);
            var reply = new DatagramPacket(new byte[16], 16);
            try {
                socket.setSoTimeout(finishing ? LAST_UDP_REPLY_MILLIS : UDP_REPLY_MILLIS);
                socket.send(new DatagramPacket(request, request.length));
                int answered;
                do {
                    socket.receive(reply);
                    answered = Integer.parseInt(new String(reply.getData(), 0, reply.getLength(), ISO_8859_1));
                    ledger.onCompletion(answered);
                } while (answered != number);
            } catch (IOException _) {
                ledger.onFailure(number);
            }
        };
    }

    private static void require(boolean success, Object response) throws IOException {
        if (!success) {
            throw new IOException("response: " + response + " (expected: success)");
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
