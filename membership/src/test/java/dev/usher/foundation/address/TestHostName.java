package dev.usher.foundation.address;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
/// A new host name in this JVM's resolver, whose addresses the test sets. No name server is asked for it.

public final class TestHostName {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final String name = "host-" + COUNT.incrementAndGet() + ".test";
    private final HostLookup lookup;
    private volatile List<InetAddress> addresses = List.of();
    private volatile boolean deleted;

    public TestHostName(String... addresses) {
        set(addresses);
        lookup = HostLookups.findOrStart(name, (_, _) -> answer());
    }

    private AddressSource.Answer answer() throws IOException {
        var current = addresses;
        if (current.isEmpty() && deleted) {
            throw new NoSuchNameException("DNS does not know it");
        }
        if (current.isEmpty()) {
            throw new IOException("no name server answers");
        }
        return new AddressSource.Answer(current, Duration.ofSeconds(1), name);
    }

    /// Without addresses, look-ups fail.
    public void set(String... newAddresses) {
        deleted = false;
        addresses = parse(newAddresses);
    }

    /// DNS answers that the name does not exist.
    public void delete() {
        deleted = true;
        addresses = List.of();
    }

    static List<InetAddress> parse(String... addresses) {
        return Stream.of(addresses).map(InetAddress::ofLiteral).toList();
    }

    public HostLookup lookup() {
        return lookup;
    }

    @Override
    public String toString() {
        return name;
    }
}
