package dev.usher.foundation.address;

import dev.usher.foundation.time.FreePorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/// A name server on loopback that answers every name with the IPv4 addresses that a test chooses. It never sets the
/// truncation flag.
public final class ScriptedNameServer implements AutoCloseable {
    public static final Reply FORMERR = new Reply(1, List.of());
    public static final Reply SERVFAIL = new Reply(2, List.of());
    public static final Reply NXDOMAIN = new Reply(3, List.of());
    public static final Reply EMPTY = new Reply(0, List.of());
    public static final Reply REFERRAL = new Reply(-1, List.of());
    /// No reply. A TCP connection is closed.
    public static final Reply NONE = new Reply(-2, List.of());

    private static final int HEADER_BYTES = 12;
    private static final short NAME_OF_QUESTION = (short) 0xc00c;

    private final int port = FreePorts.reserveConsecutive(1);
    private final DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
    private final ServerSocket tcp = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    private volatile Function<Way, Reply> script = _ -> NONE;

    public enum Way {
        TCP,
        EDNS,
        PLAIN
    }

    public record Reply(int code, List<String> addresses) {}

    public ScriptedNameServer() throws IOException {
        repeatUntilClosed(this::answerByUdp);
        repeatUntilClosed(this::answerByTcp);
    }

    public HostAndPort address() {
        return new HostAndPort("127.0.0.1", port);
    }

    public void answer(Function<Way, Reply> next) {
        script = next;
    }

    private void repeatUntilClosed(Callable<?> step) {
        Thread.startVirtualThread(new FutureTask<>(() -> {
            while (!udp.isClosed()) {
                new FutureTask<>(step).run();
            }
            return true;
        }));
    }

    private boolean answerByUdp() throws IOException {
        var packet = new DatagramPacket(new byte[512], 512);
        udp.receive(packet);
        var query = packet.getData();
        packet.setData(reply(query, query[HEADER_BYTES - 1] == 0 ? Way.PLAIN : Way.EDNS));
        udp.send(packet);
        return true;
    }

    private boolean answerByTcp() throws IOException {
        try (var client = tcp.accept()) {
            client.setTcpNoDelay(true);
            var in = new DataInputStream(client.getInputStream());
            var reply = reply(in.readNBytes(in.readUnsignedShort()), Way.TCP);
            var out = new DataOutputStream(client.getOutputStream());
            out.writeShort(reply.length);
            out.write(reply);
            return true;
        }
    }

    private byte[] reply(byte[] query, Way way) throws IOException {
        var reply = script.apply(way);
        if (reply.equals(NONE)) {
            throw new IOException("no reply");
        }
        int nameEnd = HEADER_BYTES;
        while (query[nameEnd] != 0) {
            nameEnd += query[nameEnd] + 1;
        }
        boolean referral = reply.equals(REFERRAL);
        var addresses = query[nameEnd + 2] == 1 ? reply.addresses : List.<String>of();
        var out = ByteBuffer.allocate(4096).put(query, 0, 2).putShort((short) (0x8100 | Math.max(0, reply.code)));
        out.putShort((short) 1).putShort((short) addresses.size()).putInt(referral ? 1 << 16 : 0);
        out.put(query, HEADER_BYTES, nameEnd + 5 - HEADER_BYTES);
        for (var address : addresses) {
            putRecord(out, 1, InetAddress.ofLiteral(address).getAddress());
        }
        if (referral) {
            putRecord(out, 2, new byte[] {2, 'n', 's', 0});
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void putRecord(ByteBuffer out, int type, byte[] data) {
        out.putShort(NAME_OF_QUESTION)
                .putShort((short) type)
                .putShort((short) 1)
                .putInt(0);
        out.putShort((short) data.length).put(data);
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
    }
}
