package dev.usher.gateway.app.cli.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class DrainProgressTest {

    private final JsonObject response = JsonObject.of("state", "drained", "in_flight", 0);
    private final DrainProgress progress = new DrainProgress(response);

    @Test
    void aGatewayWithoutAReportIsNamedWhileTheOthersAreAwaited() {
        response.put("shared_store", true).put("in_flight_total", 2).put("unreported_gateways", JsonArray.of("edge-3"));

        assertThat(progress.isDrained()).isFalse();
        assertThat(progress.advice()).contains("no report from edge-3", "--context");
    }

    @Test
    void aTotalCoversAllGatewaysOnlyWhileTheStoreAnswers() {
        response.put("shared_store", true).put("in_flight_total", 0);
        assertThat(progress.advice()).isEmpty();

        response.put("store_unavailable", true);

        assertThat(progress.coversAllGateways()).isFalse();
        assertThat(progress.advice()).contains("the store does not answer");
    }
}
