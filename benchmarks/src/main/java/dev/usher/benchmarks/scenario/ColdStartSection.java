package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.director.DeviceTally;
import dev.usher.benchmarks.load.DatagramLoad;
import dev.usher.benchmarks.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// The section of `telemetry` that counts the datagrams which a gateway loses in its first seconds after a crash.
record ColdStartSection(Testbed testbed, DeviceDirectors directors, int port, Table table) {

    private static final int PER_SECOND = 20_000;
    private static final int POLLS_MAX = 60_000;

    static void run(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var table = findings.table(
                "A gateway is killed and started on one core. From the moment when its UDP socket is bound, it gets 20,000"
                        + " datagrams of 100 to 400 bytes a second for 20 s, and " + Workload.FLEET.title()
                        + ". The target is that no datagram is missing with the Debian package's receive buffer."
                        + " The last rows have the default.",
                "Store | Receive buffer, MiB | Sent | Missing | Dropped at the gateway's socket | At the Directors' sockets");
        try (var directors = DeviceDirectors.start(
                Files.createDirectory(testbed.inputs().folder().resolve("crash")))) {
            var section = new ColdStartSection(
                    testbed, directors, HeldPorts.reserve(1).getFirst(), table);
            var packaged = packagedBuffer(testbed.options().home());
            section.measureStarts(packaged, true);
            section.measureStarts(packaged, false);
            section.measureStarts("", false);
        }
    }

    /// The setting of the Debian package's UDP listener, with a comma; empty if it has the default.
    private static String packagedBuffer(Path home) throws IOException {
        var found = Pattern.compile("receive_buffer: \\w+")
                .matcher(Files.readString(home.resolve("docker/debian/gateway.yaml")));
        return found.find() ? found.group() + ", " : "";
    }

    private void measureStarts(String buffer, boolean store) throws IOException, InterruptedException {
        var launcher =
                GatewayLauncher.configure(testbed.inputs(), text -> withUdp(text, buffer) + (store ? "store:\n" : ""));
        kill(launcher.start(Testbed.ONE_CORE));
        for (var round = 0; round < testbed.options().roundsOr(3); round++) {
            measure(launcher, store ? "SQLite" : "none");
        }
    }

    private String withUdp(String text, String buffer) {
        var listener = "  - {name: udp, address: '127.0.0.1:%d', protocol: udp, token: not_required, %starget: %s}"
                .formatted(port, buffer, "{cluster: benchmark, service: udp}");
        var ports = directors.ports(DeviceDirectorProcess.Service.UDP).iterator();
        return Pattern.compile(", services: \\{")
                .matcher(text.replace("\nclusters:", listener + "\nclusters:"))
                .replaceAll(found -> found.group() + "udp: " + ports.next() + ", ");
    }

    private void measure(GatewayLauncher launcher, String store) throws IOException, InterruptedException {
        var options = testbed.options();
        var workload = options.lighten(Workload.FLEET);
        var seconds = options.seconds(20);
        var dropsBefore = dropsAtDirectors();
        directors.clear(DeviceTally.DATAGRAM_STREAM);
        var gateway = launcher.launch(Testbed.ONE_CORE);
        try (var agents = testbed.agents(gateway, workload);
                var load = new DatagramLoad(List.of(port), false)) {
            awaitSocket(gateway);
            // The first requests are refused, as no Director has been checked.
            agents.begin(seconds, workload.rate());
            var sent = load.send(options.quick() ? PER_SECOND / 10 : PER_SECOND, Duration.ofSeconds((long) seconds));
            System.out.println("Agents (responses, errors, seconds, p99 in ms): " + agents.awaitLine());
            directors.awaitQuiet(DeviceTally.Counter.DATAGRAMS);
            table.row(
                    store,
                    Findings.number(launcher.metric("usher_udp_receive_buffer_granted_bytes") / (1 << 20), 1),
                    Findings.number(sent, 0),
                    Findings.number(
                            (double) directors
                                    .delivery(DeviceTally.DATAGRAM_STREAM, 0, sent)
                                    .missing(),
                            0),
                    Findings.number(launcher.metric("usher_udp_drops_total"), 0),
                    Findings.number(dropsAtDirectors() - dropsBefore, 0));
        } finally {
            kill(gateway);
        }
    }

    private void awaitSocket(Candidate gateway) throws IOException, InterruptedException {
        var bound = Pattern.compile(": \\p{XDigit}+:%04X ".formatted(port));
        for (var poll = 0; poll < POLLS_MAX; poll++) {
            if (bound.matcher(Files.readString(Path.of("/proc/net/udp")) + Files.readString(Path.of("/proc/net/udp6")))
                    .find()) {
                return;
            }
            gateway.proxyProcess().requireRunning();
            Thread.sleep(1);
        }
        throw new IOException("UDP port " + port + ": not bound (expected: within a minute)");
    }

    private double dropsAtDirectors() throws IOException {
        var drops = 0L;
        for (var director : directors.all()) {
            drops += directors.socketDrops(director);
        }
        return (double) drops;
    }

    private static void kill(Candidate gateway) {
        ProcessHandle.of(gateway.proxyProcess().pid()).ifPresent(ProcessHandle::destroyForcibly);
        gateway.proxyProcess().close();
    }
}
