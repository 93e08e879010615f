package dev.usher.benchmarks.scenario.baddays;

import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Options;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.scenario.baddays.ReleaseComparison.Build;
import dev.usher.benchmarks.scenario.baddays.ReleaseComparison.Run;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Runs this checkout's scenario `bad-days` and its field run against both this checkout's gateway and that of
/// the last release, for a [ReleaseComparison] of the reports. It also reports the [TlsCost].
/// *Confined to one thread.*
public final class LastRelease {

    private static final String BAD_DAYS = "bad-days";
    private static final String TLS_COST = "tls-cost";

    private final Path home;
    private final Path release;
    private final List<String> scenarios = new ArrayList<>();
    private final List<String> badDaysOptions = new ArrayList<>();
    private final List<String> fieldOptions = new ArrayList<>();
    private boolean quick;

    private LastRelease(ArrayDeque<String> arguments) {
        home = Path.of(arguments.remove());
        release = Path.of(arguments.remove());
        while (!arguments.isEmpty()) {
            var argument = arguments.remove();
            if (argument.equals("--days")) {
                badDaysOptions.addAll(List.of("--only", Options.value(arguments, argument)));
            } else if (argument.equals("--minutes")) {
                fieldOptions.add("-Dfield.minutes=" + Integer.parseUnsignedInt(Options.value(arguments, argument)));
            } else if (argument.equals("--events")) {
                fieldOptions.add("-Dfield.events=" + Options.value(arguments, argument));
            } else if (argument.equals("--quick")) {
                quick = true;
            } else if (argument.equals(BAD_DAYS) || argument.equals(TLS_COST)) {
                scenarios.add(argument);
            } else if (argument.matches("\\d{1,18}")) {
                // Leading zeros are removed, since the field run would take 08 for a faulty octal
                // number and draw a different seed for each build.
                scenarios.add(Long.toString(Long.parseLong(argument)));
            } else {
                throw new IllegalArgumentException(argument
                        + " (expected: bad-days, tls-cost, SEED, --days DAYS, --events KINDS, --minutes N, --quick)");
            }
        }
        if (scenarios.isEmpty()) {
            scenarios.addAll(List.of(BAD_DAYS, TLS_COST, "1", "2", "3"));
        }
    }

    /// Compares the two builds, and exits with the result. The arguments are the path of this checkout, the
    /// path of the release's checkout, and then those of `benchmarks/bin/last-release`.
    public static void main(String[] args) throws InterruptedException {
        try {
            System.exit(new LastRelease(new ArrayDeque<>(List.of(args))).compareAll());
        } catch (IOException | RuntimeException failure) {
            System.err.println(failure);
            System.exit(2);
        }
    }

    /// Compares the builds in each scenario, and writes the report. Returns the exit code: 2 if a run broke
    /// off, else 1 if a comparison found a fault, else 0. A run that breaks off does not keep the other
    /// scenarios from running.
    private int compareAll() throws IOException, InterruptedException {
        var out = Files.createTempDirectory(Files.createDirectories(home.resolve("target/last-release")), "");
        var report = new StringBuilder();
        print(report, "# " + Machine.commitOf(home) + " beside the release " + release.getFileName());
        var faults = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        var brokenOff = false;
        for (var scenario : scenarios) {
            var name = scenario.equals(BAD_DAYS) || scenario.equals(TLS_COST) ? scenario : "field-" + scenario;
            print(report, "\n## " + name + "\n");
            try {
                if (scenario.equals(TLS_COST)) {
                    var cost = TlsCost.measure(home, out.resolve(name), quick);
                    print(report, cost.table());
                    cost.warning().ifPresent(warnings::add);
                    continue;
                }
                var comparison = ReleaseComparison.measure((build, round) -> run(
                        scenario,
                        build == Build.RELEASE ? release : home,
                        out.resolve(name + "-" + build.name().toLowerCase(Locale.ROOT) + "-" + round)));
                print(report, comparison.table());
                comparison.faults().forEach(fault -> faults.add(name + ": " + fault));
            } catch (IOException failure) {
                faults.add(name + ": " + failure.getMessage());
                brokenOff = true;
            }
        }
        if (!faults.isEmpty()) {
            print(report, "FAILED:\n\n- " + String.join("\n- ", faults) + "\n");
        } else if (warnings.isEmpty()) {
            print(report, "No figure is worse.");
        }
        warnings.forEach(warning -> print(report, warning));
        System.out.println("\nWritten: " + Files.writeString(out.resolve("report.md"), report));
        if (brokenOff) {
            return 2;
        }
        return faults.isEmpty() ? 0 : 1;
    }

    private static void print(StringBuilder report, String text) {
        System.out.println(text);
        report.append(text).append('\n');
    }

    private Run run(String scenario, Path checkout, Path folder) throws IOException, InterruptedException {
        var log = Files.createDirectory(folder).resolve("log");
        var figures = folder.resolve(scenario + ".json");
        System.out.println("Running: " + log);
        var exitCode = new ProcessBuilder(command(scenario, checkout, figures, folder))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (!Files.exists(figures)) {
            throw new IOException("the run has ended without figures; see " + log);
        }
        return new Run(readRows(figures), exitCode == 0);
    }

    private List<String> command(String scenario, Path checkout, Path figures, Path folder) {
        var command = new ArrayList<String>();
        if (scenario.equals(BAD_DAYS)) {
            command.addAll(
                    List.of("benchmarks/bin/bad-days", "--home", checkout.toString(), "--out", folder.toString()));
            command.addAll(badDaysOptions);
        } else {
            command.addAll(List.of(
                    "gateway/bin/test",
                    "FieldRunIT",
                    "-Dfield.seed=" + scenario,
                    "-Dfield.usher=" + checkout.resolve("gateway/bin/usher"),
                    "-Dfield.figures=" + figures));
            command.addAll(fieldOptions);
        }
        return command;
    }

    /// Returns Usher's message counts from a JSON report of `bad-days` or of the field run, keyed by each row's
    /// day and traffic. The rows of the field run have no day.
    static Map<String, MessageCounts> readRows(Path report) throws IOException {
        var rows = new LinkedHashMap<String, MessageCounts>();
        for (var item : new JsonObject(Files.readString(report)).getJsonArray("rows")) {
            var row = (JsonObject) item;
            rows.put(
                    (row.getString("day", "") + " " + row.getString("traffic")).strip(),
                    MessageCounts.fromJson(row.getJsonObject(Candidate.USHER)));
        }
        return rows;
    }
}
