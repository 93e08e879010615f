package dev.usher.benchmarks.testbed;

import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.CoreAssignment;
import dev.usher.benchmarks.process.HeldPorts;
import dev.usher.benchmarks.process.JitWarmUp;
import dev.usher.benchmarks.process.SameMoment;
import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Certificate;
import dev.usher.benchmarks.proxy.CorrectnessCheck;
import dev.usher.benchmarks.proxy.DirectorProcess;
import dev.usher.benchmarks.proxy.HaproxyCandidate;
import dev.usher.benchmarks.proxy.HttpProtocol;
import dev.usher.benchmarks.proxy.NginxCandidate;
import dev.usher.benchmarks.proxy.SharedInputs;
import dev.usher.benchmarks.proxy.TraefikCandidate;
import dev.usher.benchmarks.proxy.Tuning;
import dev.usher.benchmarks.proxy.VmauthCandidate;
import dev.usher.benchmarks.proxy.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The Directors of one protocol with the proxies before them. Sections share two equal gateways, since a warm-up takes
/// long; rivals start anew for each row. *Confined to one thread.*
public final class Testbed implements AutoCloseable {

    public static final String ONE_CORE = Integer.toString(CoreAssignment.PROXY);
    public static final String TWO_CORES = "0,1";

    private static final Duration RIVAL_START_TIMEOUT = Duration.ofSeconds(20);

    private final TelemetryOptions options;
    private final ChildProcess directors;
    private final SharedInputs inputs;
    private final CorrectnessCheck correctness;
    private final List<Gateway> twins = new ArrayList<>();

    private record Gateway(GatewayLauncher launcher, Candidate running) {}

    /// Starts three stub Directors for `protocol`, and prepares the tokens and the certificate that the proxies
    /// share.
    ///
    /// @param programs the folder of the compiled C programs
    public Testbed(TelemetryOptions options, Path programs, HttpProtocol protocol) throws IOException {
        this.options = options;
        var folder = Files.createDirectory(programs.resolve(protocol.name()));
        directors = DirectorProcess.start(folder, 3, protocol);
        inputs = SharedInputs.prepare(options.home(), folder, protocol, directors.firstLine());
        correctness = new CorrectnessCheck(inputs);
    }

    public TelemetryOptions options() {
        return options;
    }

    public SharedInputs inputs() {
        return inputs;
    }

    public ChildProcess directors() {
        return directors;
    }

    public Agents agents(Candidate proxy, Workload workload) {
        return new Agents(inputs, proxy, workload, CoreAssignment.LOAD);
    }

    public Contest contest(List<Candidate> twins, Workload workload) throws IOException {
        return new Contest(connectedAgents(twins.getFirst(), workload), connectedAgents(twins.getLast(), workload));
    }

    public void warmUpContest(Contest contest, List<Candidate> twins, Workload workload)
            throws IOException, InterruptedException {
        contest.warmUp(
                workload.title(),
                twins.stream().map(each -> each.proxyProcess().pid()).toList(),
                options.warmUpSecondsMax());
    }

    public Agents connectedAgents(Candidate proxy, Workload workload) throws IOException {
        var agents = agents(proxy, workload);
        try {
            agents.connect();
            return agents;
        } catch (IOException | RuntimeException failure) {
            agents.close();
            throw failure;
        }
    }

    /// Returns the two equal gateways that the sections share, after a warm-up with `workload`. Starts any of
    /// them that is not running.
    public List<Candidate> warmTwins(Workload workload) throws IOException, InterruptedException {
        twins.removeIf(gateway -> !gateway.running().proxyProcess().isRunning());
        while (twins.size() < 2) {
            var launcher = GatewayLauncher.configure(inputs, options.quick() ? "warm_up_limit: 1s, " : "", "");
            var gateway = launcher.start(ONE_CORE);
            twins.add(new Gateway(launcher, gateway));
            correctness.await(gateway);
            correctness.check(gateway);
        }
        var running = twins.stream().map(Gateway::running).toList();
        warmUp(running, workload);
        return running;
    }

    /// Starts the successor of the first shared gateway, and returns at once.
    public Candidate takeOver() {
        var launcher = twins.getFirst().launcher();
        var successor = launcher.launch(ONE_CORE, "--takeover");
        twins.set(0, new Gateway(launcher, successor));
        return successor;
    }

    /// Sends `workload` to `gateways` until their JIT compilers are nearly idle, or the time for a warm-up is
    /// over. It keeps the workload's rate, since code that was compiled at full speed has not seen a quiet
    /// event loop. Each step has new connections, as code that has never seen one end would be compiled again
    /// at the first.
    public void warmUp(List<Candidate> gateways, Workload workload) throws IOException, InterruptedException {
        var pids = gateways.stream().map(each -> each.proxyProcess().pid()).toList();
        JitWarmUp.run(
                workload.title(),
                pids,
                options.warmUpSecondsMax(),
                _ -> SameMoment.run(gateways, gateway -> {
                    try (var agents = agents(gateway, workload.onFewConnections())) {
                        return agents.measure(1);
                    }
                }));
        emptyLogs();
    }

    public void requireWholeLogs() throws IOException {
        for (var gateway : twins) {
            gateway.launcher().requireWholeLog();
        }
    }

    /// Starts HAProxy, nginx, vmauth or Traefik and checks its correctness, or starts the minimal relay `floor.c`,
    /// as `proxy` says. The caller ends the process.
    public Candidate rival(String proxy, String name, Workload workload, Tuning tuning)
            throws IOException, InterruptedException {
        if (proxy.equals(Candidate.FLOOR)) {
            return floor(workload, CoreAssignment.PROXY);
        }
        var rival = switch (proxy) {
            case Candidate.HAPROXY -> HaproxyCandidate.start(inputs, name, tuning);
            case Candidate.NGINX -> NginxCandidate.start(inputs, name, tuning);
            case Candidate.VMAUTH -> VmauthCandidate.start(inputs, name);
            default -> TraefikCandidate.start(inputs, name);
        };
        return checked(rival);
    }

    /// Waits until `rival` serves, and returns it if it passes the [CorrectnessCheck]. Otherwise ends its
    /// process and throws.
    public Candidate checked(Candidate rival) throws IOException, InterruptedException {
        try {
            correctness.await(rival, RIVAL_START_TIMEOUT);
            correctness.check(rival);
            return rival;
        } catch (IOException | RuntimeException failure) {
            rival.proxyProcess().close();
            throw failure;
        }
    }

    public void awaitServing(Candidate proxy) throws InterruptedException {
        correctness.await(proxy, RIVAL_START_TIMEOUT);
    }

    public Candidate floor(Workload workload, int core) throws IOException {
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
    public String run(String... command) throws IOException, InterruptedException {
        try (var program = ChildProcess.start(inputs.folder(), "program", ChildProcess.ANY_CORE, List.of(command))) {
            return program.output();
        }
    }

    public void jcmd(Candidate gateway, String command) throws IOException, InterruptedException {
        try (var jcmd = startJcmd(gateway, command)) {
            jcmd.output();
        }
    }

    public ChildProcess startJcmd(Candidate gateway, String command) {
        var words = List.of(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(gateway.proxyProcess().pid()),
                command);
        return ChildProcess.start(inputs.folder(), "jcmd", ChildProcess.ANY_CORE, words);
    }

    /// Truncates the proxies' access logs, which keeps the kernel from writing one proxy's log to disk while
    /// another is measured.
    public void emptyLogs() throws IOException {
        try (var logs =
                Files.find(inputs.folder(), 2, (path, _) -> path.toString().endsWith(".access"))) {
            for (var log : logs.toList()) {
                Files.write(log, new byte[0]);
            }
        }
    }

    @Override
    public void close() {
        twins.forEach(gateway -> gateway.running().proxyProcess().close());
        correctness.close();
        directors.close();
    }
}
