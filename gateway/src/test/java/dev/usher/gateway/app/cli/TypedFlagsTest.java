package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.CommandFixture.Result;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.upgrade.surface.CommandSurface;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedFlagsTest {
    private static final String GATEWAY = "gateway --print --protocol syslog --listen :1 --to 127.0.0.1:2";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token new a | token new --name a
            token new a --expires never | token new --name a --expires unlimited
            token new a --expires 1y | token new --name a --expires 1_year
            token new a --expires 12-months | token new --name a --expires 1_year
            token new a --expires 1mo | token new --name a --expires 1_month
            GATEWAY --admin 9000 | GATEWAY --admin 127.0.0.1:9000
            """)
    void anOrdinaryFormActsLikeTheCleanOne(String typed, String clean) {
        assertThat(run(typed).ok()).isEqualTo(run(clean).ok());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GATEWAY --spool 10GiB | --spool DIR --spool-size 10GiB
            GATEWAY --spool 500m | --spool DIR --spool-size
            GATEWAY --spool 24h | --spool DIR --spool-size
            GATEWAY --spool true | --spool DIR --spool-size
            GATEWAY --spool data/spool:10GB | --spool DIR --spool-size
            GATEWAY --spool size=1.5GiB | --spool DIR --spool-size
            GATEWAY --spool data 10GiB | --spool DIR --spool-size
            GATEWAY --spool off --spool-size 10GiB | --spool-size: 10GiB (expected: absent with --spool off
            GATEWAY --spool data --spool-size 10GB | --spool-size: "10GB": GB can mean
            GATEWAY --director-framing crlf | octet_counted
            gateway --print --listen :1 --to 127.0.0.1:2 --director-framing lf | --protocol syslog
            gateway --print --listen :1 --to 127.0.0.1:2 --protocol udp --director-framing lf | --director-protocol tcp
            gateway --print --listen :1 --to 127.0.0.1:2 --protocol udp --director-protocol tcp --director-framing as_received | --director-framing: as_received (expected: lf, octet_counted, nul)
            GATEWAY --director-protocol otlp | otlp_http
            GATEWAY --director-protocol otlp_grpc | otlp_http
            GATEWAY --director-protocol udp | --director-protocol: udp (expected: tcp, otlp_http)
            GATEWAY --director-protocol otlp_http --director-framing lf | --director-framing: has no effect
            GATEWAY --to-header X-Org:1 | give --director-protocol otlp_http
            gateway --print --listen :1 --to http://127.0.0.1:2/otlp --protocol udp | give --director-protocol otlp_http
            gateway --print --listen :1 --to http://127.0.0.1:2/otlp --director-protocol otlp_http | syslog or udp
            gateway --print --listen :1 --to http://127.0.0.1:2/v1/logs --protocol udp --director-protocol otlp_http | --to: listener udp sends OTLP
            GATEWAY --to-tls false | a switch takes no value
            spool export a.yaml --to 127.0.0.1:514 | (expected: a file
            token new a --name b | only one of them
            token new a --expires 3m | 1_month, 3_months, 1_year, unlimited
            create token --name a --cluster b | NAME without a flag
            token list --cluster b | CLUSTER without a flag
            gateway --config a.yaml | FILE without a flag
            import tokens a.csv --cluster b | --file a.csv
            rollout run main sh -o json | then --, then the program
            rollout run main sh -- true | then --, then the program
            rollout run main -- | PROGRAM
            rollout run main -- ./missing | PROGRAM: ./missing (expected: an executable file
            rollout run main -- {address} | only those may have {name} or {address}
            rollout run main --soak 1h -- true | --soak: 1h (expected: at most 30m)
            create token a b | --cluster b
            """)
    void aMistakenValueIsRefusedWithTheRightForm(String typed, String advice) {
        assertThat(run(typed).failed(2)).contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"syslog, lf", "syslog, as_received", "udp --director-protocol tcp, octet_counted"})
    void syslogHasAFramingForDirectors(String protocol, String framing) {
        assertThat(run(GATEWAY.replace("syslog", protocol) + " --director-framing " + framing)
                        .ok())
                .contains("director_framing: " + framing);
    }

    @ParameterizedTest
    @CsvSource({"syslog", "udp"})
    void syslogByOtlpTakesTheFlagsOfRequests(String protocol) {
        var file = run("gateway --print --listen :1 --director-protocol otlp_http --to https://127.0.0.1:2/otlp"
                        + " --to-header X-Org:a --spool spool --protocol " + protocol)
                .ok();

        assertThat(file).contains("director_protocol: otlp_http", "/otlp", "X-Org: a", "tls:", "host: director");
    }

    @Test
    void aSpoolHasAFolderAndASize() {
        assertThat(run("GATEWAY --spool off").ok())
                .containsPattern("spool: .?off")
                .doesNotContain("data_dir");
        assertThat(run("GATEWAY --spool-size 5GiB").ok()).contains("5GiB").doesNotContain("data_dir");
        assertThat(run("GATEWAY --spool ./10GiB --spool-size 5GiB").ok()).contains("/10GiB", "5GiB");
    }

    @Test
    void anExistingSpoolKeepsItsOddName(@TempDir Path folder) throws IOException {
        var spool = Files.createDirectory(folder.resolve("spool:10GiB"));

        var result = run("GATEWAY --spool " + spool);

        assertThat(result.ok()).contains(spool.toString());
        assertThat(result.err()).contains("--spool-size");
    }

    @Test
    void helpGroupsFlagsByJob() {
        assertThat(run("gateway --help").ok())
                .containsSubsequence("\nSenders:", "--listen", "\nDirectors:", "--discover", "\nHealth checks:")
                .doesNotContain("\nFlags:");
        assertThat(run("create pool --help").ok()).containsSubsequence("\nFlags:", "--dns", "\nShared flags:", "--url");
    }

    @Test
    void noFlagIsExplainedByTheOneAboveIt() {
        assertThat(CommandSurface.commands().stream().flatMap(command -> command.options().stream()))
                .map(flag -> String.join(" ", flag.description()))
                .filteredOn(text -> text.matches("(The same|Or|Those|Likewise)\\b.*"))
                .isEmpty();
    }

    private static Result run(String line) {
        var out = new StringWriter();
        var err = new StringWriter();
        var terminal = Terminal.piped("", new PrintWriter(out), new PrintWriter(err));
        var context =
                new CommandEnvironment(terminal, Map.of(), new FakeTicker(), _ -> {}, ZoneOffset.UTC, new Random(7));
        int code = Usher.execute(context, line.replace("GATEWAY", GATEWAY).split(" ", -1));
        return new Result(code, out.toString(), err.toString());
    }
}
