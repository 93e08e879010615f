package dev.usher.gateway.app.cli.printer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.api.ResourceKind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceTableTest {

    @ParameterizedTest
    @CsvSource({"100, 100, 100", "100, 30, 30 of 100", "0, 0, 0", "0, 100, '0, in use'"})
    void theWeightOfADirectorShowsWhatIsInForce(int configured, int inForce, String shown) {
        var director = JsonObject.of("name", "d1", "weight", configured, "rotation", JsonObject.of("weight", inForce));

        var row = ResourceTable.row(ResourceKind.DIRECTOR, director);

        assertThat(row.getValue("WEIGHT")).hasToString(shown);
    }

    @Test
    void tokensShowTenantsAndFurtherClustersIfAnyRowHasThem() {
        var plain = new JsonObject("""
                {"name": "plain", "listeners": [], "sources": [], "attributes": {}, "tenants": [], "also_in": []}""");
        var relay = plain.copy().mergeIn(new JsonObject("""
                {"attributes": {"tenant": "platform"}, "tenants": ["shop"], "also_in": ["metrics"]}"""));

        assertThat(ResourceTable.format(ResourceKind.TOKEN, List.of(plain))).doesNotContain("TENANT", "ALSO IN");
        assertThat(ResourceTable.format(ResourceKind.TOKEN, List.of(plain, relay)))
                .containsPattern("TENANT +RELAYS FOR +ALSO IN\n")
                .containsPattern("platform +shop +metrics\n");
    }

    @Test
    void devicesShowTheirTenantIfAnyRowHasOne() {
        var heard = JsonObject.of("name", "fw-1", "account", JsonObject.of("gateway", "edge-1"));
        var ofTeam = JsonObject.of("name", "fw-2", "account", null, "attributes", JsonObject.of("tenant", "net"));

        assertThat(ResourceTable.format(ResourceKind.DEVICE, List.of(heard))).doesNotContain("TENANT");
        assertThat(ResourceTable.format(ResourceKind.DEVICE, List.of(heard, ofTeam)))
                .contains("GATEWAY", "edge-1", "TENANT", " net");
    }
}
