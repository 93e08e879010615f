package dev.usher.gateway.testkit;

import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/// A real name server on loopback for the domain `test`, whose addresses a test changes.
public final class Dnsmasq implements AutoCloseable {
    private final int port = FreePorts.reserveConsecutive(1);
    private final Path hosts;
    private final ExternalProgram program;

    /// @param addresses lines of a hosts file
    public Dnsmasq(Path folder, String addresses, String... options) throws IOException {
        hosts = Files.writeString(folder.resolve("dns-hosts"), addresses);
        var command = new ArrayList<>(List.of(
                "/usr/sbin/dnsmasq",
                "--no-daemon",
                "--conf-file=/dev/null",
                "--no-resolv",
                "--no-hosts",
                "--listen-address=127.0.0.1",
                "--bind-interfaces",
                "--local=/test/",
                "--port=" + port,
                "--addn-hosts=" + hosts));
        command.addAll(List.of(options));
        program = ExternalProgram.start(folder, command);
        program.awaitListening(port);
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public void serve(String addresses) throws IOException {
        Files.move(
                Files.writeString(hosts.resolveSibling("dns-next"), addresses), hosts, StandardCopyOption.ATOMIC_MOVE);
        program.signal("HUP");
    }

    public void setSilent(boolean silent) {
        program.signal(silent ? "STOP" : "CONT");
    }

    @Override
    public void close() {
        setSilent(false);
        program.close();
    }
}
