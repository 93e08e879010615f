package dev.usher.benchmarks.scenario.devices;

import dev.usher.benchmarks.director.SpanSinks;
import dev.usher.benchmarks.load.StreamLoad;
import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.CoreAssignment;
import dev.usher.benchmarks.process.HeldPorts;
import dev.usher.benchmarks.proxy.Candidate;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A gateway that takes syslog on `port`, and sends it on by OTLP.
public record OtlpGateway(ChildProcess process, int port) implements AutoCloseable {
    public static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    public static final int POLLS_MAX = 24_000;

    /// Starts a gateway that sends syslog on to `directors` by OTLP, and returns when it listens.
    ///
    /// @param memory the Java option that limits its memory, such as `-Xmx256m`
    /// @param spool the value of `--spool`, with a folder relative to `folder`; empty for the build's default
    public static OtlpGateway start(Path home, Path folder, SpanSinks directors, String memory, String spool)
            throws IOException, InterruptedException {
        var ports = HeldPorts.reserve(2);
        var command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + folder,
                "JDK_JAVA_OPTIONS=" + memory,
                home.resolve("gateway/bin/usher").toAbsolutePath().toString(),
                "gateway",
                "--listen=127.0.0.1:" + ports.getFirst(),
                "--admin=" + ports.getLast(),
                "--protocol=syslog",
                "--director-protocol=otlp_http",
                "--to="
                        + directors.ports().stream()
                                .map(each -> "127.0.0.1:" + each)
                                .collect(Collectors.joining(","))));
        if (!spool.isEmpty()) {
            command.add("--spool=" + spool);
        }
        var gateway = new OtlpGateway(
                ChildProcess.start(folder, Candidate.USHER, CoreAssignment.PROXY, command), ports.getFirst());
        try {
            gateway.awaitListener();
            return gateway;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            gateway.close();
            throw failure;
        }
    }

    private void awaitListener() throws IOException, InterruptedException {
        var load = new StreamLoad(false, 1);
        for (var poll = 0; poll < POLLS_MAX; poll++) {
            try {
                load.send(port, Duration.ZERO);
                return;
            } catch (ConnectException _) {
                process.requireRunning();
                Thread.sleep(POLL_INTERVAL);
            }
        }
        throw new IllegalStateException("port " + port + ": closed (expected: a listener)");
    }

    @Override
    public void close() {
        process.close();
    }
}
