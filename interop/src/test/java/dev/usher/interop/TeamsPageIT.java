package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the page on three teams with the real Python SDK, rsyslog and VictoriaMetrics, and changes only its ports.
/// A block of `sh` is pasted into a shell, `text` is all that the block before prints, and any other is a file.
///
/// Neither Debian nor conda-forge has a store for logs with tenants, so the page's stand-in takes Loki's place.
/// `-Dteams.usher=PATH` names a launcher to use in place of the packaged one.
@Tag("soak")
@Tag("peers")
class TeamsPageIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");
    private static final List<String> PORTS = List.of("3100", "6514", "8428", "8443", "8480");

    /// The temporary folder is private, so that commands find the local socket of no other gateway.
    @SuppressWarnings("InlineFormatString") // Too long for the test.
    private static final String PROGRAMS = """
            export PATH=%s:/opt/usher-tests/opentelemetry/bin:/opt/usher-tests/victoria-metrics/usr/bin:$PATH
            rsyslogd() {
              local usr=/opt/usher-tests/rsyslog/usr
              local libraries=$(echo $usr/lib/*-linux-gnu)
              LD_LIBRARY_PATH=$libraries exec $usr/sbin/rsyslogd -M $libraries/rsyslog "$@"
            }
            export _JAVA_OPTIONS=-Djava.io.tmpdir=$HOME
            unset JAVA_HOME
            """;

    /// Claims of the tenant `shop` beyond those of the page: by a query argument, by a label and by a certificate
    /// that the Devices' authority has not signed. The first sender compresses its exports, as a Collector does.
    private static final String FALSE_CLAIMS = """
            OTEL_EXPORTER_OTLP_HEADERS="x-api-key=$(cat pay.token)" OTEL_RESOURCE_ATTRIBUTES=team=shop,tenant=shop \\
              OTEL_EXPORTER_OTLP_METRICS_ENDPOINT='https://localhost:8443/v1/metrics?extra_label=team=shop' \\
              OTEL_EXPORTER_OTLP_COMPRESSION=gzip python3 send.py claimant shop
            OTEL_EXPORTER_OTLP_HEADERS=x-scope-orgid=shop python3 send.py stranger shop
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -CA ca.crt -CAkey ca.key \\
              -subj /OU=shop/CN=fw-2 -addext basicConstraints=CA:FALSE -keyout fw-2.key -out fw-2.crt
            echo '<13>stranger' | openssl s_client -quiet -connect localhost:6514 -cert fw-2.crt -key fw-2.key || true
            for path in /loki/api/v1/query_range /api/v1/export /v1/metrics/../../api/v1/import; do
              curl -sS --path-as-is --cacert ca.crt -H "x-api-key: $(cat pay.token)" -d a -o /dev/null \\
                -w 'status %{http_code}\\n' https://localhost:8443$path
            done
            """;

    private final int firstPort = FreePorts.reserveConsecutive(PORTS.size());

    @TempDir
    private Path folder = Path.of("");

    @Test
    void everyRecordArrivesOnceInItsOwnTenant() throws IOException {
        var page = withFreePorts(Files.readString(ChildJvm.projectFile("docs", "recipes/teams.md")));
        int stop = page.indexOf("\n## 8. Stop");
        try (var shell = new GuideShell(folder, folder)) {
            var launcher = System.getProperty("teams.usher");
            var bin = (launcher == null ? PackagedTree.launcher() : Path.of(launcher)).getParent();
            shell.run(PROGRAMS.formatted(bin));

            follow(shell, page.substring(0, stop));

            assertThat(shell.run("save_token lost --cluster nowhere || echo stopped; ls *.token"))
                    .contains("stopped")
                    .doesNotContain("lost.token");

            assertThat(shell.run(withFreePorts(FALSE_CLAIMS)))
                    .contains("code: 401")
                    .doesNotContain("status 2");
            var series = withFreePorts("""
                    curl -fsS http://127.0.0.1:8428/internal/force_flush
                    curl -fsS http://127.0.0.1:8428/api/v1/export -d 'match[]=greetings' |
                      jq -r '"\\(.metric.team) \\(.metric["service.name"]) \\(.values)"' | sort""");
            awaitOutput(shell, series, """
                    pay checkout [1]
                    pay claimant [1]
                    pay relay [1]
                    platform relay [1]
                    shop relay [1]""");

            follow(shell, page.substring(stop));
            shell.run("wait $GATEWAY");

            assertThat(shell.run("grep -o 'record of .*' loki.log").lines())
                    .map(each -> each.replaceFirst("record of (.*?): .*hello from", "$1"))
                    .containsExactlyInAnyOrder(
                            "shop relay in shop",
                            "pay relay in pay",
                            "platform relay in net",
                            "pay checkout in shop",
                            "pay claimant in shop",
                            "net fw-1");
            assertThat(shell.run("cat gateway.log")).doesNotContain("ERROR");
        }
    }

    private static void follow(GuideShell shell, String steps) throws IOException {
        var commands = "";
        for (var block : BLOCK.matcher(steps).results().toList()) {
            var text = block.group(2);
            switch (block.group(1)) {
                case "sh" -> {
                    commands = text;
                    shell.run(commands);
                }
                case "text" -> awaitOutput(shell, commands, text);
                default ->
                    Files.writeString(
                            Path.of(shell.variable("PWD"), text.substring("# ".length(), text.indexOf('\n'))), text);
            }
        }
    }

    /// Repeats a query until it prints as many lines as `expected` has, and then compares them.
    private static void awaitOutput(GuideShell shell, String query, String expected) throws IOException {
        try {
            Eventually.holds(
                    query,
                    LIMIT,
                    () -> linesOf(shell, query) >= expected.lines().count());
        } catch (AssertionError e) {
            throw new AssertionError("printed:\n" + shell.run(query) + shell.logs(), e);
        }
        assertThat(shell.run(query).strip())
                .matches(Pattern.quote(expected.strip()).replace("…", "\\E.*\\Q"));
    }

    private static long linesOf(GuideShell shell, String query) {
        try {
            return shell.run(query).lines().count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String withFreePorts(String text) {
        return Pattern.compile("\\b(" + String.join("|", PORTS) + ")\\b")
                .matcher(text)
                .replaceAll(port -> String.valueOf(firstPort + PORTS.indexOf(port.group())));
    }
}
