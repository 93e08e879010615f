package dev.usher.benchmarks.scenario.devices;

import dev.usher.benchmarks.director.SpanSinks;
import dev.usher.benchmarks.load.StreamLoad;
import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.CpuMeter;
import dev.usher.benchmarks.process.ProcessCost;
import dev.usher.benchmarks.process.TemporaryDirectory;
import dev.usher.benchmarks.proxy.Comparison;
import dev.usher.benchmarks.proxy.DirectorProcess;
import dev.usher.benchmarks.proxy.Options;
import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.report.Report;
import dev.usher.benchmarks.report.Table;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Runs the scenario `syslog-otlp`: what a gateway needs to send syslog on as OTLP logs. *Confined to one thread.*
public final class SyslogOtlp {

    private static final List<Row> ROWS = List.of(
            new Row("4 connections, near Director", StreamLoad.CONNECTIONS, Duration.ZERO, "-XX:MaxRAM=1g"),
            new Row("1 connection, Director 20 ms away, 256 MiB", 1, Duration.ofMillis(20), "-XX:MaxRAM=256m"),
            Row.ofSlowStores("32 Devices, 4 Directors that answer after 0.5 s", false),
            Row.ofSlowStores("The same with a spool", true));

    /// The load and the gateway's settings for one row of the report.
    ///
    /// @param paced whether the load is [PacedDevices] with four Directors, and not full speed with one
    private record Row(String name, int connections, Duration delay, String memory, boolean paced, boolean spool) {

        Row(String name, int connections, Duration delay, String memory) {
            this(name, connections, delay, memory, false, true);
        }

        static Row ofSlowStores(String name, boolean spool) {
            return new Row(name, 1, Duration.ofMillis(500), "-Xmx256m", true, spool);
        }
    }

    private record Round(long messages, double seconds, double cpuSeconds, double residentMib) {
        JsonObject json() {
            return JsonObject.of(
                    "messages", messages, "seconds", seconds, "cpu_seconds", cpuSeconds, "resident_mib", residentMib);
        }
    }

    private final StreamLoad load;
    private final SpanSinks sink;

    private SyslogOtlp(Row row, Vertx vertx) {
        load = new StreamLoad(false, row.connections);
        sink = new SpanSinks(vertx, row.paced ? 4 : 1, row.delay);
    }

    /// Runs the scenario and writes its report. Takes the [Options] from `benchmarks/bin/syslog-otlp`.
    public static void main(String[] args) throws IOException, InterruptedException {
        Comparison.requireCores();
        run(Options.parse(args));
        System.exit(0);
    }

    /// Measures every row, and writes the report. Throws if the Directors count another number of messages than
    /// were sent.
    public static void run(Options options) throws IOException, InterruptedException {
        var table = new Table("Load", "Messages for a CPU second", "Messages a second", "Resident MiB");
        var data = new JsonObject();
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try {
            for (var row : ROWS) {
                var rounds = new SyslogOtlp(row, vertx).measure(row, options);
                table.row(
                        row.name,
                        median(rounds, round -> round.messages / round.cpuSeconds),
                        median(rounds, round -> round.messages / round.seconds),
                        median(rounds, Round::residentMib));
                data.put(row.name, rounds.stream().map(Round::json).toList());
            }
        } finally {
            vertx.close().await();
        }
        var length = options.runLength();
        var method = """
            `benchmarks/bin/syslog-otlp` sends lines of 100 to 400 bytes, 250 on average, by TCP as fast as the gateway reads them.
            The gateway has one core, and does not compress. The load and a stub Director share another core.
            A round ends when the Director has counted every message. CPU time is that of all threads.
            The distant Director delays its answers, so TCP's windows are those of loopback.
            Memory is set by `-XX:MaxRAM`, not by a cgroup, and is 1 GiB in the first row.
                The last two rows have a heap of 256 MiB, and lines of 1 KB: 30,000 at once, and then 10,000 a second.
            Figures are medians of %d rounds of %d s, with their intervals, after a warm-up of %d s.
            """.formatted(length.rounds(), length.windowSeconds(), length.warmUpSeconds());
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores());
        var report = new Report("syslog-otlp", "Syslog by OTLP", method, table.toString(), machine, data);
        report.write(options.out());
        System.out.println(report.markdown());
    }

    private static String median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return Estimate.of(rounds.stream().mapToDouble(figure).toArray()).text(0);
    }

    private List<Round> measure(Row row, Options options) throws IOException, InterruptedException {
        var length = options.runLength();
        var warmUps = Math.ceilDiv(length.warmUpSeconds(), length.windowSeconds());
        var rounds = new ArrayList<Round>();
        try (var temporary = TemporaryDirectory.create("syslog-otlp");
                var gateway = OtlpGateway.start(
                        options.home(), temporary.folder(), sink, row.memory, row.spool ? "" : "off")) {
            while (rounds.size() < warmUps + length.rounds()) {
                rounds.add(round(row, gateway.process(), gateway.port(), Duration.ofSeconds(length.windowSeconds())));
            }
        }
        return rounds.subList(warmUps, rounds.size());
    }

    private Round round(Row row, ChildProcess gateway, int port, Duration window)
            throws IOException, InterruptedException {
        var meter = CpuMeter.start(gateway.pid());
        var start = Ticker.system().nanos();
        var sent = row.paced
                ? PacedDevices.send(port, window)
                : Math.round(load.send(port, window) / load.bytesPerMessage());
        var arrived = 0L;
        for (var poll = 0; poll < OtlpGateway.POLLS_MAX && arrived < sent; poll++) {
            gateway.requireRunning();
            Thread.sleep(OtlpGateway.POLL_INTERVAL);
            arrived += sink.takeCount();
        }
        if (arrived != sent) {
            throw new IllegalStateException(
                    "messages: " + arrived + " arrived (expected: " + sent + ")\n" + gateway.errorOutput());
        }
        var seconds = (Ticker.system().nanos() - start) / 1e9;
        return new Round(sent, seconds, meter.nanos() / 1e9, ProcessCost.mib(gateway.pid(), "Rss"));
    }
}
