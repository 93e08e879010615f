package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The Directors of one protocol with the proxies before them. Sections share its gateways, since a warm-up takes
/// long; rivals start anew for each row. *Confined to one thread.*
final class Testbed implements AutoCloseable {

    static final String ONE_CORE = Integer.toString(CoreAssignment.PROXY);
    static final List<Boolean> LOG_OFF_AND_ON = List.of(false, true);

    private static final int WARM_UP_SECONDS_MAX = 40;
    private static final double COMPILER_SHARE_MAX = 0.04;
    private static final Duration RIVAL_START_TIMEOUT = Duration.ofSeconds(20);

    private final TelemetryOptions options;
    private final ChildProcess directors;
    private final SharedInputs inputs;
    private final CorrectnessCheck correctness;
    private final Map<Boolean, Gateway> gateways = new HashMap<>();

    record Gateway(GatewayLauncher launcher, Candidate running) {}

    /// @param programs the folder of the compiled C programs
    Testbed(TelemetryOptions options, Path programs, HttpProtocol protocol) throws IOException {
        this.options = options;
        var folder = Files.createDirectory(programs.resolve(protocol.name()));
        directors = DirectorProcess.start(folder, 3, protocol);
        inputs = SharedInputs.prepare(options.home(), folder, protocol, directors.firstLine());
        correctness = new CorrectnessCheck(inputs);
    }

    TelemetryOptions options() {
        return options;
    }

    SharedInputs inputs() {
        return inputs;
    }

    ChildProcess directors() {
        return directors;
    }

    Agents agents(Candidate proxy, Workload workload) {
        return new Agents(inputs, proxy, workload, CoreAssignment.LOAD);
    }

    /// The shared gateway, which is started if it does not run.
    Gateway gateway(boolean accessLog) throws IOException, InterruptedException {
        var gateway = gateways.get(accessLog);
        if (gateway == null || !gateway.running().proxyProcess().isRunning()) {
            var launcher = GatewayLauncher.configure(inputs, accessLog, "");
            gateway = new Gateway(launcher, launcher.start(ONE_CORE));
            gateways.put(accessLog, gateway);
            correctness.await(gateway.running());
            correctness.check(gateway.running());
        }
        return gateway;
    }

    Candidate warmGateway(boolean accessLog, Workload workload) throws IOException, InterruptedException {
        var gateway = gateway(accessLog).running();
        warmUp(gateway, workload);
        return gateway;
    }

    /// Starts the successor of the shared gateway, and returns at once.
    void takeOver(boolean accessLog) throws IOException, InterruptedException {
        var launcher = gateway(accessLog).launcher();
        gateways.put(accessLog, new Gateway(launcher, launcher.takeOver(ONE_CORE)));
    }

    /// Sends the workload at full speed, until the JIT compiler has had next to no work for two seconds.
    void warmUp(Candidate gateway, Workload workload) throws IOException {
        var quiet = 0;
        var seconds = 0;
        for (; quiet < 2 && seconds < (options.quick() ? 1 : WARM_UP_SECONDS_MAX); seconds++) {
            var cpu = CpuMeter.start(gateway.proxyProcess().pid());
            // Code that has never seen a connection end would be compiled again at the first.
            try (var agents = agents(gateway, workload.atFullSpeed())) {
                agents.measure(1);
            }
            quiet = cpu.threadNanos("Compiler").getFirst() < COMPILER_SHARE_MAX * cpu.nanos() ? quiet + 1 : 0;
        }
        System.out.printf(
                "%s: %s after %d s of %s%n",
                gateway.name(), quiet < 2 ? "still compiling" : "warm", seconds, workload.title());
        emptyLogs();
    }

    /// Starts and checks a rival or the floor. The caller ends it.
    Candidate rival(String proxy, String name, Workload workload, Tuning tuning)
            throws IOException, InterruptedException {
        if (proxy.equals(Candidate.FLOOR)) {
            return floor(workload, CoreAssignment.PROXY);
        }
        var rival = switch (proxy) {
            case Candidate.HAPROXY -> HaproxyCandidate.start(inputs, name, tuning);
            case Candidate.NGINX -> NginxCandidate.start(inputs, name, tuning);
            default -> TraefikCandidate.start(inputs, name, tuning.accessLog());
        };
        try {
            correctness.await(rival, RIVAL_START_TIMEOUT);
            correctness.check(rival);
            return rival;
        } catch (IOException | RuntimeException failure) {
            rival.proxyProcess().close();
            throw failure;
        }
    }

    Candidate floor(Workload workload, int core) throws IOException {
        var ports = HeldPorts.reserve(2);
        var command = Stream.of(
                        inputs.folder().resolveSibling("floor"),
                        ports.getFirst(),
                        ports.getLast(),
                        inputs.directorPorts().getFirst(),
                        Certificate.COMBINED_FILE,
                        inputs.protocol(),
                        workload.kib() * 1024)
                .map(Object::toString)
                .toList();
        var process = ChildProcess.start(inputs.folder(), Candidate.FLOOR, core, command);
        process.firstLine();
        return new Candidate(Candidate.FLOOR, process, ports.getFirst(), ports.getLast());
    }

    /// Runs a program to its end, and returns its output.
    String run(String... command) throws IOException, InterruptedException {
        try (var program = ChildProcess.start(inputs.folder(), "program", ChildProcess.ANY_CORE, List.of(command))) {
            return program.output();
        }
    }

    void jcmd(Candidate gateway, String command) throws IOException, InterruptedException {
        run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(gateway.proxyProcess().pid()),
                command);
    }

    /// Keeps the kernel from writing one proxy's log to disk during another's window.
    void emptyLogs() throws IOException {
        try (var logs =
                Files.find(inputs.folder(), 2, (path, _) -> path.toString().endsWith(".access"))) {
            for (var log : logs.toList()) {
                Files.write(log, new byte[0]);
            }
        }
    }

    @Override
    public void close() {
        gateways.values().forEach(gateway -> gateway.running().proxyProcess().close());
        correctness.close();
        directors.close();
    }
}
