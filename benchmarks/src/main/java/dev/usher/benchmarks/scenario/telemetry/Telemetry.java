package dev.usher.benchmarks.scenario.telemetry;

import dev.usher.benchmarks.process.TemporaryDirectory;
import dev.usher.benchmarks.proxy.Comparison;
import dev.usher.benchmarks.proxy.DirectorProcess;
import dev.usher.benchmarks.proxy.HttpProtocol;
import dev.usher.benchmarks.proxy.Transport;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.testbed.Findings;
import dev.usher.benchmarks.testbed.LoadPrograms;
import dev.usher.benchmarks.testbed.TelemetryOptions;
import dev.usher.benchmarks.testbed.Testbed;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Runs the scenario `telemetry`: large batches, fleets and new processes. Each section writes its own report as it
/// ends, and its failure does not end the run.
public final class Telemetry {

    private interface Measurement {
        void run(Testbed testbed, Findings findings) throws IOException, InterruptedException;
    }

    private record Section(String name, String title, Measurement measurement) {
        HttpProtocol protocol() {
            return name.endsWith("grpc") ? HttpProtocol.HTTP2 : HttpProtocol.HTTP1;
        }
    }

    /// The scenario's sections, in the order in which they run. Those up to `memory` come before the shared
    /// gateways start. `loops` comes late, as its load at full speed may be too much for an access log.
    private static final List<Section> SECTIONS = List.of(
            new Section("start", "A start without a predecessor", StartSections::start),
            new Section("crash", "Datagrams during a cold start", ColdStartSection::datagrams),
            new Section("cold", "Requests during a cold start", ColdStartSection::requests),
            new Section("clusters", "A token chooses among many clusters", ManyClusters::run),
            new Section("successor", "A start beside a busy gateway", SuccessorSection::run),
            new Section("idle", "Memory of idle processes", IdleProcessSection::run),
            new Section(
                    "million",
                    "Memory after a million connections",
                    new ReconnectMemorySection(Transport.PLAIN, 1_000_000)::run),
            new Section(
                    "storms",
                    "Memory after reconnect storms with TLS",
                    new ReconnectMemorySection(Transport.TLS, 150_000)::run),
            new Section("pauses", "Full collections", CollectionPauseSection::run),
            new Section("memory", "Memory", StartSections::memory),
            new Section("udp", "Datagrams", UdpSection::run),
            new Section("curve", "From light traffic to full speed", CurveSection::run),
            new Section("vmauth", "Beside vmauth", VmauthSection::run),
            new Section("small", "Small requests", (testbed, out) -> new RivalSections(testbed, out).small()),
            new Section("large", "Large batches", (testbed, out) -> new RivalSections(testbed, out).large()),
            new Section("fleet", "A large fleet", (testbed, out) -> new RivalSections(testbed, out).largeFleet()),
            new Section("replacement", "A replacement under load", ReplacementSection::run),
            new Section("loops", "Two event loops", LoopsSection::run),
            new Section("many-loops", "Sixteen event loops", ManyLoopsSection::run),
            new Section("sizing", "The sizing model", SizingSection::run),
            new Section("tuning", "Settings of the rivals", TuningSection::run),
            new Section("syslog", "Syslog relays", Telemetry::syslog),
            new Section("grpc", "gRPC batches", (testbed, out) -> new RivalSections(testbed, out).grpc()),
            new Section("tuning-grpc", "Settings of the rivals for gRPC", TuningSection::run));

    private Telemetry() {}

    /// Runs the sections that the options of `benchmarks/bin/telemetry` select, and exits with 1 if one did not
    /// reach its end.
    public static void main(String[] args) throws IOException, InterruptedException {
        Comparison.requireCores();
        System.exit(run(TelemetryOptions.parse(args)) ? 0 : 1);
    }

    public static boolean run(TelemetryOptions options) throws IOException, InterruptedException {
        var sections = select(options);
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores(), "haproxy", "nginx", "traefik");
        var complete = true;
        try (var directory = TemporaryDirectory.create("telemetry")) {
            LoadPrograms.compile(directory.folder(), "agents");
            LoadPrograms.compile(directory.folder(), "floor");
            LoadPrograms.compile(directory.folder(), "udp-floor");
            for (var protocol :
                    sections.stream().map(Section::protocol).distinct().toList()) {
                try (var testbed = new Testbed(options, directory.folder(), protocol)) {
                    for (var section : sections) {
                        complete &= section.protocol() != protocol || run(section, testbed, machine);
                    }
                }
            }
        }
        return complete;
    }

    private static boolean run(Section section, Testbed testbed, Machine machine)
            throws IOException, InterruptedException {
        var findings = new Findings();
        var start = Ticker.system().nanos();
        var complete = true;
        try {
            section.measurement().run(testbed, findings);
        } catch (IOException | RuntimeException failure) {
            findings.text("**The section did not reach its end.**\n\n```\n" + failure + "\n```");
            complete = false;
        }
        var method =
                "`benchmarks/bin/telemetry --only %s` took %d s. `docs/develop/benchmarks.md` describes the method.%s"
                        .formatted(
                                section.name(),
                                Duration.ofNanos(Ticker.system().nanos() - start)
                                        .toSeconds(),
                                testbed.options().quick() ? " With `--quick`, as here, the figures mean nothing." : "");
        var report = findings.report(section.name(), section.title(), method, machine);
        report.write(testbed.options().out());
        System.out.println("# " + report.title() + "\n\n" + report.body() + "\n\n" + method + "\n");
        return complete;
    }

    private static List<Section> select(TelemetryOptions options) {
        options.requireOnlyAmong(SECTIONS.stream().map(Section::name).toList());
        var only = options.only();
        return SECTIONS.stream()
                .filter(section ->
                        only.isEmpty() ? !section.name().startsWith("tuning") : only.contains(section.name()))
                .toList();
    }

    private static void syslog(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var options = testbed.options();
        findings.text(testbed.run(
                "python3",
                "-B",
                LoadPrograms.source("python/syslog_relays.py"),
                options.home().resolve("gateway/bin/usher").toString(),
                Integer.toString(options.roundsOr(5)),
                Double.toString(options.seconds(1))));
    }
}
