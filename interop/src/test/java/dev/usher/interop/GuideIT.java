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
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the numbered steps of `docs/getting-started.md` and `docs/cluster-tutorial.md`, with nothing changed but
/// ports: `sh` is pasted into a shell, `text` is part of what the block before printed, and `yaml` configures an
/// exporter of the OpenTelemetry SDK.
@Order(1)
@Tag("peers")
class GuideIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

    /// All digits of a port but the last one, which may be a variable.
    private static final Pattern PORT = Pattern.compile("\\b(543|[89]\\d\\d)(?=(\\d|\\$n)\\b)");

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
        try (var shell = new GuideShell(folder, ChildJvm.projectFile("."))) {
            // The page leaves the admin port at its default, which another test may have.
            var admin = "127.0.0.1:" + FreePorts.reserveConsecutive(1);
            var steps = page("getting-started.md")
                    .replace(" --listen ", " --admin " + admin + " --listen ")
                    .replace("version: 1\n", "version: 1\nadmin: {address: \"" + admin + "\"}\n");

            runSteps(shell, steps);

            assertThat(shell.run("cat gateway.log")).doesNotContain("ERROR");
        }
    }

    @Test
    void theReadmesExampleWorksAlsoAfterAReload() throws IOException {
        var readme = page("../README.md");
        var file = withFreePorts(find("(?s)```yaml\n(.*?)```", readme));
        var admin = "127.0.0.1:" + FreePorts.reserveConsecutive(1);
        var sendWithToken = "send -H \"Authorization: Bearer $TOKEN\"";
        try (var shell = new GuideShell(folder, ChildJvm.projectFile("."))) {
            // The README leaves the admin port at its default, which another test may have.
            shell.run("""
                    export PATH="$PWD/gateway/bin:$PATH"
                    cd
                    cat > usher.yaml <<'EOF'
                    %s
                    admin: {address: "%s"}
                    EOF
                    """.formatted(file, admin));

            runSteps(shell, find("(?s)```yaml.*?```\n+(.*?```text.*?```)", readme));
            shell.run(find("`(usher reload .*?)`", readme));

            assertThat(shell.run(sendWithToken)).contains("director-");
            assertThat(shell.run(sendWithToken + " -4 --interface 127.0.0.2 || echo closed"))
                    .contains("closed");
            assertThat(shell.run("usher explain --listener agents --source ::1 --token agents --url http://" + admin))
                    .contains("would be served");
        }
    }

    @Test
    @Tag("soak")
    void everyBlockOfTheClusterTutorialWorksAcrossRestores() throws IOException {
        try (var _ = new ShellPostgresql(databaseFolder, Integer.parseInt(withFreePorts("5432")));
                var shell = new GuideShell(folder, ChildJvm.projectFile("."))) {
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
                case "text" ->
                    assertThat(printed)
                            .containsSubsequence(block.group(2).strip().split("[…\n]+", -1));
                case "yaml" -> sendLikeAgent(shell, block.group(2));
                default -> throw new AssertionError(block.group() + " (expected: sh, text or yaml)");
            }
        }
        if (!blocks.isEmpty()) {
            double seconds = (Ticker.system().nanos() - start) / 1e9;
            System.out.printf(Locale.ROOT, "%6.1f s  %s%n", seconds, find("(.*)", step));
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
