package dev.usher.benchmarks.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.benchmarks.proxy.Options;
import dev.usher.benchmarks.proxy.RunLength;
import dev.usher.benchmarks.scenario.access.JwtCost;
import dev.usher.benchmarks.scenario.connections.ConnectionLoad;
import dev.usher.benchmarks.scenario.connections.Connections;
import dev.usher.benchmarks.scenario.devices.Devices;
import dev.usher.benchmarks.scenario.devices.SyslogOtlp;
import dev.usher.benchmarks.scenario.exportsplit.RelayExports;
import dev.usher.benchmarks.scenario.exportsplit.Resources;
import dev.usher.benchmarks.scenario.exportsplit.Traces;
import dev.usher.benchmarks.scenario.footprint.Footprint;
import dev.usher.benchmarks.scenario.footprint.IdleKind;
import dev.usher.benchmarks.scenario.membership.Membership;
import dev.usher.benchmarks.scenario.paired.Paired;
import dev.usher.benchmarks.scenario.paired.PairedOptions;
import dev.usher.benchmarks.scenario.storm.Storm;
import dev.usher.benchmarks.scenario.telemetry.Telemetry;
import dev.usher.benchmarks.testbed.TelemetryOptions;
import dev.usher.gateway.data.relay.exportsplit.ExportRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.DataFormatException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs every scenario to its end, with windows too short for meaningful numbers. That takes ten minutes.
@Tag("soak")
@Tag("benchmarks")
class ScenariosIT {

    private static final Path PROJECT_DIRECTORY = Path.of("..").toAbsolutePath().normalize();
    private static final RunLength SHORTEST = new RunLength(1, 1, 1, 1);

    @TempDir
    private Path out;

    @Test
    void telemetryRunsEverySectionToItsEnd() throws IOException, InterruptedException {
        assertThat(Telemetry.run(new TelemetryOptions(PROJECT_DIRECTORY, out, true, 1, List.of())))
                .isTrue();

        for (var section : List.of("udp", "curve", "vmauth", "small", "large", "grpc", "fleet", "many-loops")) {
            // Only Traefik, which the tests do not install, may be missing.
            assertThat(Files.readString(out.resolve(section + ".md")))
                    .contains("| Control |")
                    .doesNotContainPattern("(?m)^(haproxy|nginx[a-z-]*|vmauth|floor|control) failed");
        }
        assertThat(Files.readString(out.resolve("curve.svg"))).contains(">full speed<");
        assertThat(Files.readString(out.resolve("vmauth.md"))).contains(" MiB resident ");
        assertThat(Files.readString(out.resolve("crash.md"))).contains("| SQLite |");
        assertThat(Files.readString(out.resolve("cold.md"))).contains("| Requests above 250 ms |");
        assertThat(Files.readString(out.resolve("clusters.md"))).contains("| µs with cluster_of |");
        assertThat(Files.readString(out.resolve("idle.md"))).contains("| Sidecar, resident |");
        assertThat(Files.readString(out.resolve("million.md"))).contains("| Failed requests | 0 |");
        assertThat(Files.readString(out.resolve("start.md"))).contains("| SQLite |");
        assertThat(Files.readString(out.resolve("replacement.md"))).contains("| CPU µs in the first minute |");
        assertThat(Files.readString(out.resolve("sizing.md"))).contains("| 1,000,000 |");
        assertThat(Files.readString(out.resolve("syslog.md"))).doesNotContain("| Usher | failed");
    }

    @Test
    void stormServesEveryAgentOnEveryWay() throws IOException, InterruptedException {
        Storm.run(PROJECT_DIRECTORY, new TelemetryOptions(PROJECT_DIRECTORY, out, true, 1, List.of("rsa", "rates")));

        assertThat(Files.readAllLines(out.resolve("rsa.md")))
                .filteredOn(line -> line.contains("| usher |"))
                .hasSize(3)
                .allMatch(line -> line.endsWith("| 0 |"));
        assertThat(Files.readString(out.resolve("rates.md"))).contains("| the same on a busy core |");
    }

    @Test
    void devicesMeasuresSpeedAndLossOfEveryProxy() throws IOException, InterruptedException {
        Devices.run(options(SHORTEST));

        assertThat(Files.readString(out.resolve("devices.md")))
                .contains("| haproxy-splice |", "| octet_counted |", "| haproxy: reload |", "| nginx: kill -9 |")
                .contains("Usher: 0 of ");
        assertThat(out.resolve("devices.json")).isNotEmptyFile();
    }

    @Test
    void pairedDeliversDatagramsAndExportsThroughBothGateways() throws IOException, InterruptedException {
        var home = PROJECT_DIRECTORY.toString();

        assertThat(Paired.run(PairedOptions.parse(
                        home, home, "--quick", "--only", "udp-sources,spool-otlp", "--out", out.toString())))
                .isTrue();

        assertThat(Files.readString(out.resolve("paired.md")))
                .contains("| udp-sources | 2,000 |", "| spool-otlp | 10,000 |");
    }

    @Test
    void syslogOtlpDeliversEveryMessageInBothRows() throws IOException, InterruptedException {
        SyslogOtlp.run(options(SHORTEST));

        assertThat(Files.readString(out.resolve("syslog-otlp.md")))
                .contains("near Director |", "256 MiB |", "with a spool |");
    }

    @Test
    void tracesDeliversEverySpanInEveryRow() throws IOException, InterruptedException, DataFormatException {
        Traces.run(options(SHORTEST), new Traces.Rates(20, 50));

        assertThat(Files.readString(out.resolve("traces.md")))
                .contains("| HTTP, split |", "| gRPC with gzip, split |", "| through the gateway, beside exports |");
    }

    @Test
    void resourcesDeliversEverySpanInEveryRow() throws IOException, InterruptedException, ExportRefused {
        Resources.run(options(SHORTEST), 10);

        assertThat(Files.readString(out.resolve("resources.md")))
                .contains("| 512 spans, gRPC, whole |", "| 50 resources, HTTP, split |", "the official classes |");
    }

    @Test
    void tenantsDeliversEverySpanInEveryRow() throws IOException, InterruptedException {
        RelayExports.run(options(SHORTEST), null, 2);

        assertThat(Files.readString(out.resolve("tenants.md")))
                .contains("| 1 tenant, 1000 spans |", "| 100 tenants, 10000 spans |");
    }

    @Test
    void jwtIsAdmittedByUsherAndByHaproxy() throws IOException, InterruptedException {
        JwtCost.run(new TelemetryOptions(PROJECT_DIRECTORY, out, true, 1, List.of()));

        assertThat(Files.readString(out.resolve("jwt.md"))).contains("| JWT | stored token |", "| JWT | HAProxy");
    }

    @Test
    void footprintKeepsItsConnectionsOpen() throws IOException, InterruptedException {
        var report = Footprint.run(options(RunLength.QUICK));

        for (var kind : IdleKind.values()) {
            assertThat(report.memory("usher", kind).kibPerConnection()).isLessThan(1_000);
            assertThat(report.memory("haproxy", kind).kibPerConnection()).isPositive();
            assertThat(report.memory("nginx", kind).kibPerConnection()).isPositive();
        }
        assertThat(out.resolve("footprint.md")).isNotEmptyFile();
    }

    @Test
    void connectionsMeasuresEveryCandidateWithEveryLoad() throws IOException, InterruptedException {
        var report = Connections.run(options(SHORTEST));

        assertThat(report.results()).containsOnlyKeys(ConnectionLoad.values());
        assertThat(report.results().values())
                .allSatisfy(result -> assertThat(result.candidates()).containsExactly("haproxy", "nginx", "usher"));
        assertThat(out.resolve("connections.md")).isNotEmptyFile();
    }

    @Test
    void membershipMeasuresEveryStateChange() throws IOException, InterruptedException {
        var report = Membership.run(options(RunLength.QUICK));

        assertThat(report.pssMeanMib()).isPositive();
        assertThat(report.threadsPerCluster()).isPositive();
        assertThat(report.delayQuantile(0.5)).isPositive();
        assertThat(out.resolve("membership.md")).isNotEmptyFile();
    }

    private Options options(RunLength runLength) {
        return new Options(PROJECT_DIRECTORY, out, runLength);
    }
}
