package dev.usher.gateway.app.cli.printer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.api.ResourceKind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayPrinterTest {
    private final JsonObject listener = new JsonObject("""
            {"name": "logs", "gateway_state": "running", "refusals": {}, "routes": [], "certificates": [], "spools": [],
             "ledger": {"received": 9, "confirmed": 2, "waiting": 0, "spooled": 0, "dropped": 7, "possibly_lost": 3},
             "copies": [{"cluster": "trial", "service": "logs", "offered": 9, "copied": 5, "waiting": 1, "dropped": 3,
                         "refused": 0, "possibly_lost": 2}]}""");

    @Test
    void whatMayHaveArrivedIsNotShownAsLost() {
        assertThat(GatewayPrinter.listenerRow(listener).encode()).contains("\"LOST\":4,\"POSSIBLY LOST\":3");
    }

    @Test
    void aGatewayWithoutHeartbeatIsStaleAsInTheStatus() {
        var gateway = JsonObject.of("name", "edge", "state", "silent");
        listener.put("gateway", "edge").put("gateway_state", "silent");

        assertThat(GatewayPrinter.gatewayRow(gateway).getString("STATE")).isEqualTo("stale");
        assertThat(GatewayPrinter.listenerRow(listener).getString("GATEWAY")).isEqualTo("edge (stale)");
    }

    @Test
    void severalReloadProblemsStandOnOneLine() {
        var gateway = new JsonObject("""
                {"state": "running", "listeners": [], "spools": [], "failed_checks": []}""").put("reload_problem", "a.csv: line 1\nb.csv: line 2");

        assertThat(GatewayPrinter.gatewayRow(gateway).getString("REASON")).isEqualTo("a.csv: line 1 | b.csv: line 2");
    }

    @Test
    void theDetailsHaveTheLedgerAndTheCopies() {
        assertThat(GatewayPrinter.details(ResourceKind.LISTENER, List.of(listener)))
                .contains("+ 4 lost + 3 possibly lost")
                .contains("trial/logs: 9 offered = 5 copied (0 refused, 2 possibly lost) + 1 pending + 3 lost");
    }
}
