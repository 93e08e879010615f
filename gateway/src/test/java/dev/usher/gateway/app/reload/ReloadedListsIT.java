package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.GatewayConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("quick")
class ReloadedListsIT {

    @Test
    void aReloadNamesTheClusterWhoseListHasOnlyLostASource(@TempDir Path folder) throws IOException {
        var list = Files.writeString(folder.resolve("allowed.txt"), "10.0.0.1\n10.0.0.2\n");
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: main}}]
                clusters:
                  - name: main
                    directors: ["127.0.0.1:1"]
                    access: {restriction: {enabled: true, sources_file: allowed.txt}}
                """);
        var configuration = GatewayConfiguration.loadToRun(file).value();
        try (var reloader = new ConfigurationReloader(
                new ConfigurationFileWatcher(file), configuration, _ -> {}, Ticker.system())) {
            Files.writeString(list, "10.0.0.1\n");

            assertThat(reloader.reloadSoon(() -> {}).join().lines())
                    .singleElement()
                    .asString()
                    .startsWith("cluster main");
        }
    }
}
