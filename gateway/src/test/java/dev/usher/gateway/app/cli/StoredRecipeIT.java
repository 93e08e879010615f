package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the manual's steps that put a backend's recipe into the store.
class StoredRecipeIT extends CommandFixture {

    StoredRecipeIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void theDocumentedStepsStoreLokisPoolAndATokenWithItsTenant() throws IOException {
        var page = Files.readString(Path.of("../docs/recipes/backends.md"));
        var manifest = page.replaceFirst("(?s).*?```yaml\n(# backend.yaml\n.*?)```.*", "$1");
        var file = Files.writeString(folder.resolve("backend.yaml"), manifest);
        var commands = page.replaceFirst("(?s).*?```sh\n(usher apply .*?)```.*", "$1");

        for (var command : commands.lines().toList()) {
            run(command.replaceFirst("^usher ", "").replace("backend.yaml", file.toString()))
                    .ok();
        }

        assertThat(run("describe pool backend").ok())
                .containsPattern("services.otlp.path_prefix +/otlp")
                .containsPattern("services.push.headers.set.X-Scope-OrgID.token_attribute +tenant")
                .containsPattern("access.tokens.enabled +true");
        assertThat(run("describe token acme").ok()).containsPattern("tenant\\W+42");
    }
}
