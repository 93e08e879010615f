package dev.usher.benchmarks.scenario.floods;

import dev.usher.benchmarks.director.FloodedDirectors;
import dev.usher.benchmarks.director.FullDirectors;
import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.TemporaryDirectory;
import dev.usher.benchmarks.proxy.DirectorProcess;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.report.Report;
import dev.usher.benchmarks.report.Table;
import dev.usher.benchmarks.scenario.floods.FloodedProxy.Reading;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Runs the scenario `floods`: what quiet tenants notice while others send four times the Directors' capacity. Usher
/// with and without fair shares and HAProxy run at the same time, each with Directors and tenants of its own.
public final class Floods {
    private static final Duration BEFORE = Duration.ofSeconds(3);

    private static final Duration BEGINNING = Duration.ofSeconds(10);
    private static final Duration AFTER = Duration.ofSeconds(15);

    /// The longest wait after the load for the metrics to match the Directors' logs. It leaves time for the
    /// last answers, and for the Collectors to empty their queues.
    private static final Duration SETTLING_MAX = Duration.ofSeconds(90);

    /// The largest share of the requests that may stay unsent. A machine that is too slow sends a weaker flood,
    /// whose figures would not describe the flood that the report names.
    private static final int UNSENT_PERCENT_MAX = 5;

    private static final String HELD_COLUMN = "Last held back after the last refusal, s";

    private final FloodOptions options;
    private final JsonArray rows = new JsonArray();
    private final Table table = new Table(
            "Flood",
            "Proxy",
            "Flooding requests a second",
            "Quiet tenants refused, %",
            "The same after " + BEGINNING.toSeconds() + " s, %",
            "Capacity used after " + BEGINNING.toSeconds() + " s, %",
            HELD_COLUMN,
            "Tenants' metrics");
    private final Table troubles =
            new Table("Fault", "Proxy", "Requests refused", "Of senders that the fault spares", HELD_COLUMN);
    private final List<String> problems = new ArrayList<>();

    private Floods(FloodOptions options) {
        this.options = options;
    }

    /// Runs the scenario with the arguments of [FloodOptions], which `benchmarks/bin/floods` passes. Exits with
    /// 1 and writes no report if too many requests stayed unsent, or if the tenants' metrics differ from
    /// the expected counts. Exits with 2 for a wrong argument.
    public static void main(String[] args) throws IOException, InterruptedException {
        FloodOptions options;
        try {
            options = FloodOptions.parse(args);
        } catch (IllegalArgumentException mistake) {
            System.err.println(mistake.getMessage());
            System.exit(2);
            return;
        }
        var floods = new Floods(options);
        floods.run();
        floods.problems.forEach(System.err::println);
        System.exit(floods.problems.isEmpty() ? 0 : 1);
    }

    private void run() throws IOException, InterruptedException {
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores(), "haproxy");
        var collector = options.collector();
        for (var flood : options.floods()) {
            try (var directory = TemporaryDirectory.create("floods");
                    var proxies = new FloodProxies(options, directory.folder())) {
                var trouble = flood.trouble();
                if (trouble == null) {
                    measure(proxies.start(flood));
                } else {
                    measure(trouble, proxies.start(flood));
                }
            }
        }
        var directors = collector == null ? "stub Directors" : "Collectors (" + versionOf(collector) + ")";
        var method = """
                Two %s together take %d requests a second. Two quiet tenants send a tenth of that each, and the others four times as much for %d s, and then a fifth.
                `docs/develop/benchmarks.md` describes the floods.
                """.formatted(
                        directors,
                        FloodedDirectors.REQUESTS_PER_SECOND,
                        options.length().toSeconds());
        var name = collector == null ? "floods" : "floods-collectors";
        boolean onlyFloods = options.floods().stream().allMatch(each -> each.trouble() == null);
        var tables = onlyFloods ? table.toString() : table + "\n" + troubles;
        var report = new Report(name, "Floods", method, tables, machine, JsonObject.of("rows", rows));
        if (problems.isEmpty()) {
            report.write(options.out());
        }
        System.out.println(report.markdown());
    }

    private static String versionOf(Path program) throws IOException, InterruptedException {
        try (var directory = TemporaryDirectory.create("floods");
                var process = ChildProcess.start(
                        directory.folder(),
                        "version",
                        ChildProcess.ANY_CORE,
                        List.of(program.toString(), "--version"))) {
            return process.output().strip();
        }
    }

    private void measure(List<FloodedProxy> all) throws IOException, InterruptedException {
        all.forEach(each -> each.setQuiet(0.1));
        var first = readAfter(BEFORE, all);
        all.forEach(each -> each.setFlood(4));
        var settled = readAfter(BEGINNING, all);
        var last = readAfter(options.length().minus(BEGINNING), all);
        all.forEach(each -> each.setFlood(0.2));
        Thread.sleep(AFTER);
        all.forEach(FloodedProxy::stopSenders);
        long endNanos = Ticker.system().nanos();
        for (int i = 0; i < all.size(); i++) {
            var proxy = all.get(i);
            var metrics = compareMetrics(proxy, endNanos);
            checkUnsent(proxy);
            var row = new JsonObject()
                    .put("flood", proxy.flood.name())
                    .put("proxy", proxy.name)
                    .put("flood_per_second", last.get(i).floodPerSecondSince(settled.get(i)))
                    .put("refused_percent", last.get(i).refusedPercentSince(first.get(i)))
                    .put("settled_refused_percent", last.get(i).refusedPercentSince(settled.get(i)))
                    .put(
                            "used_percent",
                            100 * last.get(i).bytesPerSecondSince(settled.get(i)) / proxy.flood.bytesPerSecond())
                    .put("held_seconds", proxy.secondsHeldAfterRefusals())
                    .put("metrics", metrics);
            rows.add(row);
            table.row(row.stream().map(field -> text(field.getValue())).toArray(String[]::new));
        }
    }

    private void measure(FloodTrouble trouble, List<FloodedProxy> all) throws InterruptedException {
        all.forEach(each -> each.startSenders(trouble));
        Thread.sleep(BEFORE);
        all.forEach(each -> each.setFault(trouble.newFault()));
        Thread.sleep(trouble.length());
        all.forEach(each -> each.setFault(FullDirectors.Fault.NONE));
        Thread.sleep(AFTER);
        all.forEach(FloodedProxy::stopSenders);
        for (var proxy : all) {
            checkUnsent(proxy);
            var row = new JsonObject()
                    .put("flood", proxy.flood.name())
                    .put("proxy", proxy.name)
                    .put("refused", proxy.refused(trouble, false))
                    .put("refused_of_spared", proxy.refused(trouble, true))
                    .put("held_seconds", proxy.secondsHeldAfterRefusals());
            rows.add(row);
            troubles.row(row.stream().map(field -> text(field.getValue())).toArray(String[]::new));
        }
    }

    private void checkUnsent(FloodedProxy proxy) {
        double percent = proxy.unsentPercent();
        if (percent > UNSENT_PERCENT_MAX) {
            problems.add("%s, %s: %s %% of the requests were not sent (expected: at most %d %%, on two idle cores)"
                    .formatted(proxy.flood.name(), proxy.name, text(percent), UNSENT_PERCENT_MAX));
        }
    }

    private static List<Reading> readAfter(Duration time, List<FloodedProxy> all) throws InterruptedException {
        Thread.sleep(time);
        return all.stream().map(FloodedProxy::read).toList();
    }

    private String compareMetrics(FloodedProxy proxy, long endNanos) throws IOException, InterruptedException {
        var found = proxy.differences();
        while (!found.isEmpty() && Ticker.system().nanos() - endNanos < SETTLING_MAX.toNanos()) {
            Thread.sleep(Duration.ofSeconds(1));
            found = proxy.differences();
        }
        problems.addAll(found);
        if (!proxy.hasMetrics()) {
            return "–";
        }
        return found.isEmpty() ? "equal the log" : "DIFFER";
    }

    private static String text(Object value) {
        return value instanceof Double number ? String.format(Locale.ROOT, "%.1f", number) : value.toString();
    }
}
