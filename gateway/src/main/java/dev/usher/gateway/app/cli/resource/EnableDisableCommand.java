package dev.usher.gateway.app.cli.resource;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.KnownNames;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `usher enable|disable cluster|director NAME`: enables or disables a cluster or a Director.
public abstract sealed class EnableDisableCommand extends ApiCommand {

    enum Kind {
        CLUSTER,
        POOL,
        DIRECTOR
    }

    @Parameters(index = "0", paramLabel = "KIND", description = "cluster, pool or director.")
    private Kind kind = Kind.CLUSTER;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            converter = KnownNames.Converter.class,
            description = "The name of the cluster, pool or Director.")
    private String name = "";

    @Command(
            name = "enable",
            description =
                    "Enables a cluster, or a standalone or pool Director. A cluster's Directors return to their earlier states.")
    public static final class Enable extends EnableDisableCommand {}

    @Command(
            name = "disable",
            description = "Disables a cluster with all its Directors, or a standalone or pool Director. Agents of a"
                    + " disabled cluster get 503, and the messages of its Devices wait in the spool.")
    public static final class Disable extends EnableDisableCommand {}

    @Override
    public Integer call() throws IOException {
        name = namesOf(kind == Kind.DIRECTOR ? ResourceKind.DIRECTOR : ResourceKind.CLUSTER, List.of(name))
                .getFirst();
        if (kind == Kind.POOL) {
            ResourceReader.requirePool(apiClient().get("/clusters/" + name));
        }
        var path = (kind != Kind.DIRECTOR ? "/clusters/" : "/directors/") + name + "/" + spec.name();
        var changed = apiClient().post(path, new JsonObject());
        ChangeWarnings.lines(changed).forEach(this::note);
        return print(
                changed,
                response -> (kind != Kind.DIRECTOR ? "Cluster " : "Director ") + name + " is "
                        + (response.getBoolean("enabled") ? "enabled" : "disabled") + ".\n");
    }
}
