package dev.usher.gateway.estate.limit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// UDP Devices with an address each, which take turns to send numbered messages. *Confined to one thread.*
final class DeviceCrowd implements AutoCloseable {
    static final Pattern NUMBER = Pattern.compile("number=(\\d+) ");

    private static final int MESSAGE_BYTES = 500;

    private final List<DatagramChannel> devices = new ArrayList<>();

    DeviceCrowd(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            var address = "127.1.%d.%d".formatted(i / 250, 1 + i % 250);
            devices.add(DatagramChannel.open().bind(new InetSocketAddress(address, 0)));
        }
    }

    void send(int number, InetSocketAddress listener) throws IOException {
        var head = "<13>number=" + number + " ";
        var text = head + "x".repeat(MESSAGE_BYTES - head.length());
        devices.get(number % devices.size()).send(ByteBuffer.wrap(text.getBytes(US_ASCII)), listener);
    }

    @Override
    public void close() throws IOException {
        for (var device : devices) {
            device.close();
        }
    }
}
