package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.api.json.RecordEncoder;
import dev.usher.gateway.control.report.EstateOverviews;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.report.OverviewSum;
import dev.usher.gateway.control.report.SenderSum;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.SampleFigures;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.testkit.FixedOverview;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusPrinterTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 5, 6, 40})
    void anyEstateFitsTwentyLinesAndForeignTextMovesNoCursor(int listeners) {
        var sample = new SampleFigures()
                .fails(new Trouble(true, Trouble.STATUS + "\u001b[2J\n", TrafficUnit.MESSAGES, null), true, 0, 1)
                .build();
        var overview = new FixedOverview();
        overview.listeners = IntStream.range(0, listeners)
                .mapToObj(i -> new ListenerFigures(
                        new ListenerName("in-" + i), sample.unit(), List.of(), true, sample.steps(), null))
                .toList();
        overview.top = List.of(new SenderRate(
                SenderRate.By.ADDRESS, "\u202e\r", sample.name(), sample.unit(), 1, 1, 0, null, 0, false));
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

        var text = StatusPrinter.format(
                RecordEncoder.encode(OverviewSum.of(estate, null, true)).put("senders", RecordEncoder.encode(senders)),
                0);

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(20);
        assertThat(text).startsWith(listeners == 0 ? "ALL DELIVERED" : "LOSING").matches("[ -~\n]*");
    }
}
