package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.report.Machine;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;

/// Runs the scenario `footprint`: measures start-up and idle memory of a gateway, and memory per idle
/// connection beside HAProxy and nginx.
public final class Footprint {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int DIRECTORS = 3;
    private static final int STARTS = 5;
    private static final int CONNECTIONS = 10_000;
    private static final int QUICK_STARTS = 2;
    private static final int QUICK_CONNECTIONS = 500;

    private final Ticker ticker = Ticker.system();
    private final SharedInputs inputs;
    private final int starts;
    private final int connections;

    private Footprint(SharedInputs inputs, boolean quick) {
        this.inputs = inputs;
        this.starts = quick ? QUICK_STARTS : STARTS;
        this.connections = quick ? QUICK_CONNECTIONS : CONNECTIONS;
    }

    /// Takes `--home DIR --out DIR [--quick]` from `benchmarks/bin/footprint`.
    public static void main(String[] args) throws IOException, InterruptedException {
        run(Options.parse(args));
        System.exit(0);
    }

    static FootprintReport run(Options options) throws IOException, InterruptedException {
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores(), "haproxy", "nginx");
        try (var directory = TemporaryDirectory.create("footprint");
                var directors = DirectorProcess.start(directory.folder(), DIRECTORS, HttpProtocol.HTTP1)) {
            var inputs =
                    SharedInputs.prepare(options.home(), directory.folder(), HttpProtocol.HTTP1, directors.firstLine());
            var footprint = new Footprint(inputs, options.runLength().equals(RunLength.QUICK));
            var report = footprint.measure(machine);
            report.report().write(options.out());
            System.out.println(report.report().markdown());
            return report;
        }
    }

    private FootprintReport measure(Machine machine) throws IOException, InterruptedException {
        var cpuSeconds = new ArrayList<Double>();
        var wallSeconds = new ArrayList<Double>();
        for (var index = 0; index < starts; index++) {
            var startNanos = ticker.nanos();
            var usher = UsherCandidate.start(inputs, ChildProcess.ANY_CORE);
            try (var process = usher.proxyProcess()) {
                awaitListening(usher, process);
                wallSeconds.add((ticker.nanos() - startNanos) / NANOS_PER_SECOND);
                cpuSeconds.add(ProcessCost.cpuSeconds(process.pid()));
                System.out.printf(
                        "start %d: %.2f s, CPU %.2f s%n", index + 1, wallSeconds.getLast(), cpuSeconds.getLast());
            }
        }
        var idle = measureIdle();
        var connectionMemory = new IdleMemoryMeter(inputs, connections).measure();
        return new FootprintReport(machine, cpuSeconds, wallSeconds, idle, connectionMemory);
    }

    private long measureIdle() throws IOException, InterruptedException {
        var usher = UsherCandidate.start(inputs, ChildProcess.ANY_CORE);
        try (var process = usher.proxyProcess();
                var correctness = new CorrectnessCheck(inputs)) {
            correctness.await(usher);
            Thread.sleep(SETTLE_TIME);
            return ProcessCost.pssKib(process.pid());
        }
    }

    private void awaitListening(Candidate usher, ChildProcess process) throws InterruptedException {
        while (true) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), usher.tlsPort())) {
                if (socket.isConnected()) {
                    return;
                }
            } catch (IOException notListening) {
                process.requireRunning();
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }
}
