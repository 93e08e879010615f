package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Loads the gateway's configurations that the manual's pages on traffic, migration and monitoring and its recipes
/// show.
class ManualExamplesTest {

    private static final List<Path> PAGES = List.of(
            Path.of("../docs/migrating.md"),
            Path.of("../docs/operate/monitoring.md"),
            Path.of("../docs/traffic"),
            Path.of("../docs/recipes"));

    /// The first key tells a gateway's configuration from that of a sender or a collector.
    private static final Pattern EXAMPLE =
            Pattern.compile("```yaml\n((?:version|listeners|clusters|tracing):.*?)```", Pattern.DOTALL);

    private static final String LISTENERS =
            "listeners: [{name: any, address: \"127.0.0.1:8080\", target: {cluster: stored, service: http}}]\n";

    @TempDir
    Path folder = Path.of("");

    @ParameterizedTest
    @MethodSource("examples")
    void anExampleLoadsWithoutWarnings(String example) throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
        Files.writeString(folder.resolve("certs/agents-ca.crt"), "authority");
        Files.writeString(folder.resolve("certs/agents-ca.crl"), "list");

        Files.copy(folder.resolve("certs/collectors-ca.crt"), folder.resolve("ca.crt"));
        Files.writeString(folder.resolve("token"), "credential");
        Files.writeString(folder.resolve("metrics.token"), "scraper");
        var inPod = example.replace("/var/run/secrets/kubernetes.io/serviceaccount/", "");

        var loaded = GatewayConfiguration.parse("gateway.yaml", complete(inPod), folder, _ -> null);

        assertThat(loaded.warnings()).isEmpty();
    }

    /// Makes a whole file of an excerpt. With a store, routes may name clusters that the excerpt does not have.
    private static String complete(String example) {
        if (example.startsWith("version:")) {
            return example;
        }
        return "version: 1\nstore: {}\n" + (example.startsWith("listeners:") ? "" : LISTENERS) + example;
    }

    static List<Named<String>> examples() throws IOException {
        var examples = new ArrayList<Named<String>>();
        for (var pages : PAGES) {
            try (var files = Files.walk(pages)) {
                for (var page : files.filter(Files::isRegularFile).sorted().toList()) {
                    var text = Files.readString(page);
                    EXAMPLE.matcher(text).results().forEach(block -> {
                        long line = text.substring(0, block.start()).lines().count() + 1;
                        examples.add(Named.of(page.getFileName() + ":" + line, block.group(1)));
                    });
                }
            }
        }
        return examples;
    }
}
