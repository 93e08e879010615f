package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the wall between the planes in the sources. [ArchitectureTest] reads class files, which have no trace of an
/// import that is shadowed or serves only a comment.
class PlaneImportsTest {

    private static final Pattern PACKAGE = Pattern.compile("(?m)^package dev\\.usher\\.gateway\\.(\\w+)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?dev\\.usher\\.gateway\\.(\\w+).*");

    @Test
    void onlyAppImportsAnotherLayerThanCore() throws IOException {
        var project = SourceFileRules.projectDirectory();
        var sources = SourceFileRules.sources(project).stream()
                .filter(file -> file.startsWith(project.resolve("gateway/src/main")))
                .toList();

        var violations = new ArrayList<String>();
        for (var file : sources) {
            forbiddenImports(Files.readString(file)).forEach(line -> violations.add(file.getFileName() + ": " + line));
        }

        assertThat(sources).hasSizeGreaterThan(100);
        assertThat(violations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "control.store, dev.usher.gateway.data.director.Switch.Nested, 1",
        "data.relay, static dev.usher.gateway.control.store.Store.LIMIT, 1",
        "core.model, dev.usher.gateway.data.*, 1",
        "data.relay, dev.usher.gateway.app.Gateway, 1",
        "data.relay, dev.usher.gateway.data.delivery.spool.Spool, 0",
        "control.store, dev.usher.gateway.core.model.Name, 0",
        "app, dev.usher.gateway.data.delivery.spool.Spool, 0"
    })
    void anImportThroughTheWallIsFound(String importer, String imported, int violations) {
        var source = "package dev.usher.gateway." + importer + ";\n\nimport " + imported + ";\n";

        assertThat(forbiddenImports(source)).hasSize(violations);
    }

    private static List<String> forbiddenImports(String source) {
        var layer = PACKAGE.matcher(source);
        if (!layer.find() || layer.group(1).equals("app")) {
            return List.of();
        }
        var allowed = List.of("core", layer.group(1));
        return IMPORT.matcher(source)
                .results()
                .filter(line -> !allowed.contains(line.group(1)))
                .map(line -> line.group())
                .toList();
    }
}
