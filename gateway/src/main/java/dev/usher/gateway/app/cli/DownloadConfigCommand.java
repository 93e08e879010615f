package dev.usher.gateway.app.cli;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeText;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `usher download-config CLUSTER`: prints the configuration file for the sidecars of a self-managed cluster.
@Command(name = "download-config", description = "Prints the file for the sidecars of a self-managed cluster.")
final class DownloadConfigCommand extends ApiCommand {

    @Parameters(paramLabel = "CLUSTER", converter = NameConverter.class, description = "Its name.")
    private String cluster = "";

    @Override
    public Integer call() throws IOException {
        var text = apiClient().getYaml("/clusters/" + cluster + "/config");
        if (!escapeText(text).equals(text)) {
            throw new IOException(cluster + ": a file with control characters (expected: printable text)");
        }
        format = format == Format.YAML ? Format.TABLE : format;
        return print(JsonObject.of("cluster", cluster, "config", text), _ -> text);
    }
}
