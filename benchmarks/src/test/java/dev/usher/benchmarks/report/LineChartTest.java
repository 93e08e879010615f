package dev.usher.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LineChartTest {

    @Test
    void drawsValuesOnARoundScaleFromZero() {
        var panel = new LineChart.Panel("a < b", List.of(new LineChart.Line("one", List.of(30.0, 15.0, 3.0))));

        var svg = new LineChart("rate", List.of("1", "2", "3"), List.of(panel)).svg();

        assertThat(svg).contains("M0,60 155,155 310,231'", ">0<", ">25<", ">30<", "a &lt; b");
    }

    @Test
    void drawsAWideRangeInPowersOfTen() {
        var panel = new LineChart.Panel("p99", List.of(new LineChart.Line("one", List.of(1.0, 10.0, 100.0))));

        var svg = new LineChart("rate", List.of("a", "b", "c"), List.of(panel)).svg();

        assertThat(svg).contains("M0,250 155,155 310,60'", ">100<", "logarithmic");
    }
}
