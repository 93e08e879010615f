package dev.usher.benchmarks.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.benchmarks.report.Machine;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TelemetryReportTest {

    private final Samples samples = new Samples();

    @Test
    void eachRowIsJudgedAgainstItsBetterRival() {
        add(Map.of("usher", 6, "haproxy", 10, "nginx", 20, "traefik", 5, "floor", 4));
        add(Map.of("usher-log", 18, "haproxy-log", 30, "nginx-log", 20));

        assertThat(report())
                .contains("| off | 6.0 | 10.0 | 20.0 | 5.0 | 4.0 | 0.40 | 0.60 [0.60, 0.60] | 0.65: met |")
                .contains("| on | 18.0 | 30.0 | 20.0 | failed | 4.0 | 0.20 | 0.90 [0.90, 0.90] | 0.65: **missed** |");
    }

    @Test
    void aRivalThatFailsIsNotedAndMeetsNoTarget() {
        add(Map.of("usher", 6, "haproxy", 5, "nginx", 20));

        samples.fail("haproxy", new IOException("3 failed requests"));

        assertThat(report())
                .contains("| 6.0 | failed | 20.0 |", "3 failed requests")
                .doesNotContain(": met");
    }

    @Test
    void theModelSpreadsAMillionAgentsOverGatewaysWithAReserve() {
        var model = new SizingModel(
                new SizingModel.Cost(10_000, 200_000),
                new SizingModel.Cost(1, 20),
                600,
                new SizingModel.Cost(50, 8),
                new SizingModel.Cost(1600, 64));

        assertThat(model.fleet(1_000_000)).containsExactly("1,000,000", "200,000", "52,429", "23.10", "11", "5", "4.5");
    }

    private void add(Map<String, Integer> micros) {
        micros.forEach((name, value) -> samples.add(name, new Agents.Sample(1000, 1, value, 0)));
    }

    private String report() {
        var findings = new Findings();
        findings.keep("small", samples);
        RivalSections.addRows(
                findings.table("", " | ".repeat(9)), Workload.SMALL, samples, Agents.Sample::cpuMicros, 0.65);
        return findings.report("", "", "", new Machine("Z80", 2, "6.1", "64 KiB", "0.00", "abc", "25", "", Map.of()))
                .body();
    }
}
