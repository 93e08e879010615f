package dev.usher.gateway.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PinnedImagesTest {
    private static final Pattern IMAGE = Pattern.compile("image: \\S*/([\\w-]+):(\\S+)");

    @Test
    void theChartAndComposeHaveOneVersionOfEachImage() throws IOException {
        var versions = new TreeMap<String, Set<String>>();
        for (var file : List.of("compose.yaml", "compose.otel.yaml", "kubernetes/chart/values.yaml")) {
            IMAGE.matcher(Files.readString(Path.of("../docker", file)))
                    .results()
                    .forEach(image -> versions.computeIfAbsent(image.group(1), _ -> new TreeSet<>())
                            .add(image.group(2)));
        }

        assertThat(versions)
                .containsKeys("opentelemetry-collector-contrib", "prometheus", "grafana", "postgres")
                .allSatisfy((image, tags) ->
                        assertThat(tags).as(image).singleElement().asString().matches("v?[0-9.]+"));
    }
}
