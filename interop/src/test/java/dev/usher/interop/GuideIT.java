package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.logs.OtlpGrpcLogRecordExporter;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.logs.export.SimpleLogRecordProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the examples of the README, of both tutorials and of Production. In the tutorials nothing is changed but
/// ports: `sh` is pasted into a shell, and `text` is part of what the block before printed. `yaml` is the gateway's
/// whole file, or entries that the reader adds to it, or the configuration of an exporter of the OpenTelemetry SDK.
@Tag("soak")
@Order(1)
@Tag("peers")
class GuideIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

    /// All digits of a port but the last one, which may be a variable.
    private static final Pattern PORT = Pattern.compile("\\b(543|[89]\\d\\d)(?=(\\d|\\$n)\\b)");

    private static final String UNTIL_SERVED = " -fsS --retry 60 --retry-delay 1 --retry-all-errors";
    private static final String ANSWER = "{\"director\":\"director-";

    /// Copies the folder `1`, and runs a command in each of the two folders. The metrics port has no flag.
    private static final String START_TWO_MACHINES = """
            cp -Rp ../1 ../2
            sed -i 's/:946[4]"/:9464"/' usher.yaml
            sed -i 's/:946[4]"/:9465"/; s/:8443"/:8444"/; s/:8480"/:8481"/; s/:8514"/:8515"/' ../2/usher.yaml
            for n in 1 2; do
              usher director director-$n 900$n > /dev/null &
              (cd ../$n && exec unshare --map-root-user --uts sh -c "hostname machine-$n && exec %s" > gateway.log 2>&1) &
            done
            for port in 8480 8481; do
              curl -fs --retry 90 --retry-delay 1 --retry-all-errors --cacert ca.crt https://localhost:$port/readyz
            done
            """;

    /// As in `docs/operate/store.md`.
    private static final String RESTORE_SQLITE = """
            usher store backup gateway.yaml backup
            kill $GATEWAY_1; wait $GATEWAY_1
            mv data data.old
            cp -Rp backup data
            usher gateway gateway.yaml >> gateway.log 2>&1 & GATEWAY_1=$!
            ready http://127.0.0.1:8480
            send https://localhost:8443/events
            """;

    private static final String RESTORE_POSTGRESQL = """
            pg_dump --format=custom --file=usher.dump usher_guide
            dropdb --force usher_guide
            send https://localhost:8543/events
            createdb usher_guide
            pg_restore --single-transaction --dbname=usher_guide usher.dump
            """;

    private final Map<String, Integer> ports = new HashMap<>();

    @TempDir
    private Path folder = Path.of("");

    @TempDir
    private Path databaseFolder = Path.of("");

    @Test
    void everyBlockOfGettingStartedWorks() throws IOException {
        try (var shell = newShell()) {
            // The page leaves the admin port at its default, which another test may have.
            runSteps(shell, page("getting-started.md").replace(" --listen ", " --admin 127.0.0.1:8480 --listen "));

            assertThat(shell.run("cat gateway.log")).doesNotContain("ERROR");
        }
    }

    @Test
    void theReadmesOneLineAndTheCommandsThatInitPrintsWork() throws IOException {
        var readme = page("../README.md");
        var blocks = blocksOf(readme.substring(readme.indexOf("\n## ")));
        // The README leaves these ports at their defaults, which another test may have.
        var admin = " --admin 127.0.0.1:8480";
        assertThat(blocks).hasSize(4);
        try (var shell = newShell()) {
            shell.run(withFreePorts(blocks.get(0) + "\n" + blocks.get(1) + admin + " & GATEWAY=$!"));
            assertThat(shell.run(withFreePorts("curl -d hello http://localhost:8080/") + UNTIL_SERVED))
                    .contains(ANSWER);
            shell.run("kill $GATEWAY; wait $GATEWAY");

            var printed = shell.run(withFreePorts(blocks.get(2) + admin + " --listen :8443"));
            assertShows(withFreePorts(blocks.get(3)), printed);
            shell.run(command("Start", printed) + " > gateway.log 2>&1 &");

            var send = command("Send", printed);
            assertThat(shell.run(send + UNTIL_SERVED)).contains(ANSWER);
            assertThat(shell.run(send.replaceFirst("-H \"Authorization.*?\"", "")))
                    .contains("token_missing");
            assertThat(shell.run(send + " -4 --interface 127.0.0.2 || echo closed"))
                    .contains("closed");
        }
    }

    @Test
    void productionShowsWhatItsCommandWritesAndPrints() throws IOException {
        var blocks = blocksOf(page("production.md"));
        try (var shell = newShell()) {
            var printed = shell.run("export PGPASSWORD=change-me\n" + blocks.get(1));

            assertShows(blocks.get(2), printed);
            assertIsFile(blocks.get(0), shell.run("cat usher.yaml"));
        }
    }

    /// Each machine is a namespace with its own host name. Both share the network, so their ports differ.
    @Test
    void theFolderOfProductionServesOnTwoMachinesWithDifferentNames() throws IOException {
        var init = blocksOf(page("production.md"))
                .get(1)
                .replace("db.example.com/usher?sslmode=verify-full", "127.0.0.1:5432/postgres")
                .replace("telemetry.example.com", "localhost")
                .replace("10.0.0.11:4318,10.0.0.12:4318", "127.0.0.1:9001,127.0.0.1:9002")
                .replace("10.0.0.0/8", "127.0.0.1,::1")
                .replace(":5514", ":8514 --listen :8443 --admin :8480");
        try (var _ = new ShellPostgresql(databaseFolder, Integer.parseInt(withFreePorts("5432")));
                var shell = newShell()) {
            var printed = shell.run(withFreePorts("export PGPASSWORD=change-me\nmkdir 1\ncd 1\n" + init));
            shell.run(withFreePorts(START_TWO_MACHINES).formatted(command("Start", printed)));
            for (var label : List.of("Log in", "Pool", "Token")) {
                shell.run(command(label, printed));
            }

            var send = command("Send", printed) + UNTIL_SERVED;
            assertThat(shell.run(send)).contains(ANSWER);
            assertThat(shell.run(send.replace(withFreePorts(":8443"), withFreePorts(":8444"))))
                    .contains(ANSWER);
            assertThat(shell.run("usher get gateways")).contains("machine-1", "machine-2");
            assertThat(shell.run("cat ../*/gateway.log")).doesNotContain("ERROR");
        }
    }

    @Test
    void everyBlockOfTheClusterTutorialWorksAcrossRestores() throws IOException {
        try (var _ = new ShellPostgresql(databaseFolder, Integer.parseInt(withFreePorts("5432")));
                var shell = newShell()) {
            try {
                var parts = page("cluster-tutorial.md").split("(?m)^(?=## [67]\\. )", -1);
                runSteps(shell, parts[0]);
                shell.run(withFreePorts(RESTORE_SQLITE));
                runSteps(shell, parts[1]);
                shell.run(withFreePorts(RESTORE_POSTGRESQL));
                runSteps(shell, parts[2]);
                Eventually.holds(
                        "the guide stops all that it started",
                        TIMEOUT,
                        () -> shell.started().isEmpty());
                checkResult(shell);
            } catch (AssertionError failure) {
                System.err.println(shell.logs());
                throw failure;
            }
        }
    }

    /// Starts a shell in an empty home folder, with the packaged `usher` on its path and without `JAVA_HOME`.
    private GuideShell newShell() throws IOException {
        var shell = new GuideShell(
                folder, PackagedTree.launcher().resolveSibling(".").normalize());
        shell.run("export PATH=\"$PWD:$PATH\"; unset JAVA_HOME; cd");
        return shell;
    }

    private static List<String> blocksOf(String page) {
        return BLOCK.matcher(page)
                .results()
                .map(block -> block.group(2).strip())
                .toList();
    }

    /// The command that `usher init` has printed after this label.
    private static String command(String label, String printed) {
        return find("(?m)^" + label + ": +(.*)", printed);
    }

    /// In a page, `…` stands for any text.
    private static void assertShows(String shown, String printed) {
        assertThat(printed).containsSubsequence(shown.strip().split("[…\n]+", -1));
    }

    private static void assertIsFile(String shown, String file) {
        assertThat(file.strip()).matches(Pattern.quote(shown.strip()).replace("…", "\\E.*\\Q"));
    }

    private void runSteps(GuideShell shell, String guide) throws IOException {
        assertThat(BLOCK.matcher(guide).replaceAll(""))
                .as("blocks that would not run")
                .doesNotContain("```", "~~~", "\n    ");
        for (var step : withFreePorts(guide).split("(?m)^## ", -1)) {
            runStep(shell, step);
        }
    }

    private static String page(String name) throws IOException {
        return Files.readString(ChildJvm.projectFile("docs", name));
    }

    private String withFreePorts(String text) {
        return PORT.matcher(text)
                .replaceAll(port -> String.valueOf(
                        ports.computeIfAbsent(port.group(), _ -> Math.ceilDiv(FreePorts.reserveConsecutive(20), 10))));
    }

    private void runStep(GuideShell shell, String step) throws IOException {
        long start = Ticker.system().nanos();
        var blocks = BLOCK.matcher(step).results().toList();
        var printed = "";
        for (var block : blocks) {
            switch (block.group(1)) {
                case "sh" -> printed = shell.run(block.group(2));
                case "text" -> assertShows(block.group(2), printed);
                case "yaml" -> useYaml(shell, block.group(2));
                default -> throw new AssertionError(block.group() + " (expected: sh, text or yaml)");
            }
        }
        if (!blocks.isEmpty()) {
            double seconds = (Ticker.system().nanos() - start) / 1e9;
            System.out.printf(Locale.ROOT, "%6.1f s  %s%n", seconds, find("(.*)", step));
        }
    }

    private void useYaml(GuideShell shell, String yaml) throws IOException {
        var file = Path.of(shell.variable("PWD"), "usher.yaml");
        if (yaml.startsWith("exporters:")) {
            sendLikeAgent(shell, yaml);
        } else if (yaml.contains("\nversion: 1\n")) {
            assertIsFile(yaml, Files.readString(file));
        } else {
            var edited = Files.readString(file);
            for (var list : yaml.split("(?m)^(?=\\w+:$)", -1)) {
                edited = edited.replace("\n" + find("(.*\n)", list), "\n" + list);
            }
            Files.writeString(file, edited);
        }
    }

    /// A record arrives at a Director with the configuration's token, and none without it.
    private void sendLikeAgent(GuideShell shell, String yaml) throws IOException {
        var authority = Files.readAllBytes(Path.of(shell.variable("PWD"), find("ca_file: ([\\w.]+)", yaml)));
        var value = find("headers: \\{[-\\w]+: \"(.*)\"", yaml);
        var token = shell.variable(find("\\$\\{(?:env:)?(\\w+)}", value));
        long before = receivedRecords(shell);

        sendRecord(yaml, authority, value.replaceFirst("\\$\\{.*}", "wrong"));
        assertThat(receivedRecords(shell)).as(yaml).isEqualTo(before);

        sendRecord(yaml, authority, value.replaceFirst("\\$\\{.*}", token));
        assertThat(receivedRecords(shell)).as(yaml).isEqualTo(before + 1);
    }

    private static void sendRecord(String yaml, byte[] authority, String credential) {
        var header = find("headers: \\{([-\\w]+):", yaml);
        LogRecordExporter exporter = yaml.contains("exporters:\n  otlp_grpc:")
                ? OtlpGrpcLogRecordExporter.builder()
                        .setEndpoint(find("endpoint: (.*)", yaml))
                        .setCompression("gzip") // As the Collector does by default.
                        .addHeader(header, credential)
                        .setTrustedCertificates(authority)
                        .setTimeout(TIMEOUT)
                        .build()
                : OtlpHttpLogRecordExporter.builder()
                        .setEndpoint(find("logs_endpoint: (.*)", yaml))
                        .addHeader(header, credential)
                        .setTrustedCertificates(authority)
                        .setTimeout(TIMEOUT)
                        .build();
        try (var provider = SdkLoggerProvider.builder()
                .addLogRecordProcessor(SimpleLogRecordProcessor.create(exporter))
                .build()) {
            provider.get("guide").logRecordBuilder().setBody("hello").emit();
            assertThat(provider.forceFlush()
                            .join(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            .isDone())
                    .isTrue();
        }
    }

    /// Getting started has no third Director.
    private long receivedRecords(GuideShell shell) throws IOException {
        return shell.run(withFreePorts("for n in 1 2 3; do curl -fs http://127.0.0.1:900$n/_count || [ $n = 3 ]; done"))
                .lines()
                .mapToLong(line -> Long.parseLong(find("\"log_records\":(\\d+)", line)))
                .sum();
    }

    /// What the exit codes of the guide's commands do not show.
    private void checkResult(GuideShell shell) throws IOException {
        assertThat(shell.run("cat sidecars/*/version")).isEqualTo("1.1.0\n".repeat(3));
        assertThat(shell.run("cat gateway*.log")).containsOnlyOnce("First user:");
        for (int number = 1; number <= 6; number++) {
            assertThat(shell.run("cat sidecars/director-" + number + "/*.log"))
                    .containsOnlyOnce("has a new certificate")
                    .contains(withFreePorts("127.0.0.1:8582: connected"));
        }
        assertThat(shell.run("! usher store copy gateway.yaml gateway-1.yaml")).contains("has rows");
        assertThat(shell.run("psql -Atc \"select object from activity where action = 'CreatedCluster'\" usher_guide")
                        .lines())
                .containsExactlyInAnyOrder("main", "lab");
    }

    private static String find(String regex, String text) {
        var matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as("%s in %s", regex, text).isTrue();
        return matcher.group(1);
    }
}
