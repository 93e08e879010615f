package dev.usher.gateway.app.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.cli.printer.FindingPrinter;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.report.EstateOverviews;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.report.OverviewSum;
import dev.usher.gateway.control.report.SenderSum;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.verdict.SampleFigures;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.testkit.FixedOverview;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusPrinterTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 5, 6, 40})
    void anyEstateFitsTwentyLinesAndForeignTextMovesNoCursor(int listeners) {
        var figures = new SampleFigures()
                .fails(new Trouble(true, Trouble.STATUS + "\u001b[2J\n", TrafficUnit.MESSAGES, null), true, 0, 1);
        var sample = figures.build();
        var overview = new FixedOverview();
        overview.listeners = IntStream.range(0, listeners)
                .mapToObj(i -> figures.build(new ListenerName("in-" + i)))
                .toList();
        overview.top = List.of(new SenderRate(
                SenderRate.By.ADDRESS, "\u202e\r", sample.name(), sample.unit(), 1, 1, 0, null, 0, false));

        var text = status(overview);

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(20);
        assertThat(text).startsWith(listeners == 0 ? "ALL DELIVERED" : "LOSING").matches("[ -~\n]*");
    }

    @Test
    void quotesOutlastAdviceInAnOrderThatIgnoresRatesAndAPipeGetsAll() {
        var figures = new SampleFigures();
        for (int round = 0; round < 15; round++) {
            int i = round % 5;
            figures.fails(
                    lost("status_40" + i),
                    new Trouble.Occurrences(1L + i, 1, null, new DirectorName("a"), Map.of(), "q" + i),
                    0,
                    1);
        }
        var overview = new FixedOverview();
        overview.listeners = List.of(figures.build());

        assertThat(status(overview)).containsSubsequence("q0", "q1", "q2", "q3", "q4", "[...]");
        assertThat(status(overview, true)).contains("q4").doesNotContain("[...]", "shows everything");
    }

    @Test
    void messagesThatWereGivenUpLeadToTheIncidents() {
        var overview = new FixedOverview();
        overview.listeners = List.of(new SampleFigures()
                .fails(lost(Trouble.GIVEN_UP), true, 0, 1)
                .holds(9, 1)
                .holds(9, 1)
                .build());

        assertThat(status(overview))
                .contains("See: usher get incidents", "limit of size or time")
                .doesNotContain("explain");
    }

    @ParameterizedTest
    @ValueSource(strings = {Trouble.TRUNCATED, Trouble.BINARY_GELF, "nul_replaced", "no_separator"})
    void troubleWithFramingLeadsToTheTap(String code) {
        var finding = new JsonObject("""
                {"state": "unchecked", "severity": "active", "cause": "", "text": "", "next_step": "",
                 "gateways": [], "sender": "10.0.0.1"}""");

        assertThat(new FindingPrinter(false, true).lines(List.of(finding.put("code", code)), 20))
                .endsWith("  See: usher tap --source 10.0.0.1");
    }

    @Test
    void aRefusalIsExplainedAtTheGatewayThatMadeIt() {
        var finding = new JsonObject("""
                {"state": "refusing", "severity": "warning", "cause": "", "text": "", "next_step": "",
                 "gateways": ["west"], "sender": "10.0.0.1"}""");

        assertThat(new FindingPrinter(true, true).lines(List.of(finding), 20))
                .endsWith("  See at gateway west: usher explain --refused --source 10.0.0.1");
    }

    @Test
    void anOutageIsOneFindingWithItsEffectsBelowIt() {
        var overview = new FixedOverview();
        overview.clusters = List.of(SampleFigures.DOWN);
        overview.listeners = List.of(new SampleFigures()
                .fails(lost(Trouble.POSSIBLY_LOST), true, 0, 1)
                .fails(lost(Trouble.GIVEN_UP), true, 0, 4)
                .spools(SpoolBacklog.State.FULL, 1_000_000, 0)
                .build());

        var lines = status(overview).lines().takeWhile(line -> !line.isEmpty()).toList();

        assertThat(lines.getFirst()).startsWith("LOSING  1 of 1 Directors of logs is out");
        assertThat(lines.subList(1, lines.size())).allMatch(line -> line.startsWith("  "));
        assertThat(String.join("", lines)).containsSubsequence("losing", "is full", "possibly lost", "Check a");
    }

    @Test
    void whatHasEndedHidesNothingThatGoesOn() {
        var figures = new SampleFigures();
        IntStream.range(400, 420).forEach(status -> figures.fails(lost(Trouble.STATUS + status), true, 0, 1));
        var overview = new FixedOverview();
        overview.listeners =
                List.of(figures.delivers(40, 3).holds(1, 0.1).holds(2, 0.2).build());

        assertThat(status(overview))
                .startsWith("HOLDING")
                .contains("LOST  Directors of syslog answered")
                .doesNotContain("LOSING");
    }

    @Test
    void aDirectorIsQuotedAsText() {
        var answers = new Trouble.Occurrences(40, 40, null, new DirectorName("a"), Map.of(), "100%s {too|old}\n");
        var overview = new FixedOverview();
        overview.listeners = List.of(
                new SampleFigures().fails(lost("status_400"), answers, 0, 1).build());

        assertThat(status(overview)).contains("a said: \"100%s {too|old}\\u000a\"");
    }

    @Test
    void rejectedRecordsHaveTheirSenderAndTheDirectorsWords() {
        var answers = new Trouble.Occurrences(40, 40, IpAddress.v4(7), new DirectorName("a"), Map.of(), "too old");
        var rejected = new Trouble(true, Trouble.RECORDS_REJECTED, TrafficUnit.REQUESTS, new ClusterName("west"));
        var overview = new FixedOverview();
        overview.listeners =
                List.of(new SampleFigures().fails(rejected, answers, 10, 1).build());

        assertThat(status(overview))
                .startsWith("LOSING")
                .contains("losing records of", "a said: \"too old\"", "One of the senders is 0.0.0.7");
    }

    @Test
    void aFullClusterIsQuotedWithoutADirectorsName() {
        var answers = new Trouble.Occurrences(
                40, 40, null, new DirectorName("a"), Map.of(), "queue is full", true, null, null);
        var refused = new Trouble(false, "status_503", TrafficUnit.REQUESTS, new ClusterName("west"));
        var overview = new FixedOverview();
        overview.listeners =
                List.of(new SampleFigures().fails(refused, answers, 10, 1).build());

        assertThat(status(overview))
                .contains("is full, and Directors of", "A Director said: \"queue is full\"")
                .doesNotContain("The last Director");
    }

    @Test
    void messagesThatAreSetAsideHaveTheirDeviceAndTheDirectorsWords() {
        assertThat(statusOf(new SampleFigures().setsAside()))
                .contains(
                        "SPOOLING  Directors of syslog refuse some messages (403): setting aside",
                        "a said: \"blocked\"",
                        "The Device is 0.0.0.7.",
                        "keeping 2 messages to try again");
    }

    @Test
    void aThrottledDeviceIsNamedOnlyWhileOthersAreServed() {
        var throttled = new Trouble(false, "status_429", TrafficUnit.REQUESTS, null);
        var figures = new SampleFigures().refusesDevice(throttled, 40).refusesDevice(throttled, 0);

        assertThat(statusOf(figures)).contains("reached a limit").doesNotContain("0.0.0.7");
        assertThat(statusOf(figures.refusesDevice(throttled, 40)))
                .contains("The Device is 0.0.0.7.")
                .doesNotContain("reached a limit");
        assertThat(statusOf(figures.spools(SpoolBacklog.State.HOLDING, 1000, 40)))
                .contains("safe in the spool", "The Device is 0.0.0.7.")
                .doesNotContain("reached a limit");
    }

    @Test
    void aLimitHidesNoOtherAnswerWhileTheSpoolHoldsMessages() {
        var figures = new SampleFigures();
        for (var code : List.of("status_400", "status_400", "status_503")) {
            figures.refusesDevice(new Trouble(false, code, TrafficUnit.REQUESTS, null), 40);
        }

        assertThat(statusOf(figures.spools(SpoolBacklog.State.HOLDING, 1000, 40)))
                .contains("safe in the spool", "answer 400")
                .containsOnlyOnce("answer 503");
    }

    @Test
    void aSlowedSenderIsMarked() {
        var overview = new FixedOverview();
        overview.top = List.of(new SenderRate(
                SenderRate.By.ADDRESS,
                "10.0.0.1",
                SampleFigures.LISTENER,
                TrafficUnit.MESSAGES,
                50,
                1,
                0,
                null,
                0,
                true));

        assertThat(status(overview)).contains("10.0.0.1 (50/s to syslog, slowed)");
    }

    private static String statusOf(SampleFigures figures) {
        var overview = new FixedOverview();
        overview.listeners = List.of(figures.build());
        return status(overview, true);
    }

    private static Trouble lost(String code) {
        return new Trouble(true, code, TrafficUnit.MESSAGES, null);
    }

    private static String status(FixedOverview overview) {
        return status(overview, false);
    }

    private static String status(FixedOverview overview, boolean whole) {
        var estate = EstateOverviews.alone(
                new LocalGateway(
                        GatewayInstance.parse("edge"),
                        null,
                        () -> FixedOverview.emptyReport("1"),
                        () -> TrafficHistory.empty(0),
                        overview,
                        new FakeTicker()),
                false);
        var senders = SenderSum.of(estate, new SenderSum.Query("address", "count", null, 3), Map.of());

        return StatusPrinter.format(
                RecordEncoder.encode(OverviewSum.of(estate, null, true)).put("senders", RecordEncoder.encode(senders)),
                0,
                whole);
    }
}
