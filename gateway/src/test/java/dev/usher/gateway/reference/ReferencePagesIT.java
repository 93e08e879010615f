package dev.usher.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.upgrade.surface.CurrentSurface;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the generated pages of `docs/reference` with this build. `gateway/bin/write-reference` writes them again.
class ReferencePagesIT {

    @ParameterizedTest
    @ValueSource(strings = {"gateway-config", "sidecar-config", "cli", "api", "metrics", "access-log", "causes"})
    void thePageIsCurrentAndExplainsEverything(String name, @TempDir Path folder) throws Exception {
        var notes = new PageNotes(name);
        var file = ProjectFiles.ROOT.resolve("docs/reference/" + name + ".md");

        var text = generate(name, CurrentSurface.get(folder), notes);
        if (Boolean.getBoolean("usher.reference.write")) {
            Files.writeString(file, text);
        }

        assertThat(String.join("\n", notes.mistakes())).isEmpty();
        assertThat(file)
                .as("%s (expected: as gateway/bin/write-reference writes it)", file)
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(text);
    }

    private static String generate(String name, CurrentSurface surface, PageNotes notes) {
        return switch (name) {
            case "gateway-config" -> new ConfigPage(surface.gatewayConfig(), notes).text();
            case "sidecar-config" -> new ConfigPage(surface.sidecarConfig(), notes).text();
            case "cli" -> new CommandPage(surface.list("command-results"), notes).text();
            case "api" -> new ApiPage(surface.api(), surface.list("api-errors"), notes).text();
            case "metrics" -> new MetricsPage(surface.metrics(), notes).text();
            case "access-log" -> new AccessLogPage(surface.list("access-log"), notes).text();
            case "causes" -> new CausesPage(surface.list("causes"), notes).text();
            default -> throw new IllegalArgumentException(name);
        };
    }
}
