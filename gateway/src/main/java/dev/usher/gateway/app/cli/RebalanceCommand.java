package dev.usher.gateway.app.cli;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `usher rebalance CLUSTER`: starts spreading a cluster's long-lived streams evenly.
@Command(name = "rebalance", description = "Spreads the long-lived streams of a cluster evenly over its Directors.")
final class RebalanceCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "CLUSTER", converter = NameConverter.class, description = "Its name.")
    private String name = "";

    @Override
    public Integer call() throws IOException {
        return print(
                apiClient().post("/clusters/" + name + "/rebalance", new JsonObject()),
                response -> "Rebalancing of " + name + " is requested at "
                        + ("all".equals(response.getString("gateways")) ? "all gateways" : "this gateway only")
                        + ".\n");
    }
}
