package dev.usher.gateway.deployment;

import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.Release;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// The manifests that `helm template` makes of a chart. *Confined to one test.*
record RenderedChart(List<JsonObject> manifests) {
    static final String HELM = "/opt/usher-tests/helm/bin/helm";
    static final Path CHART = Path.of("../docker/kubernetes/chart").toAbsolutePath();
    static final String POD = "/spec/template/spec";
    static final String CONTAINER = POD + "/containers/0";

    /// Renders `chart` with the given values in YAML. If Helm refuses them, the error has Helm's message.
    ///
    /// @param folder takes the file with the values, and Helm's output
    /// @param arguments further arguments of `helm template`, such as the name of the release
    @SuppressWarnings("unchecked")
    static RenderedChart of(Path folder, Path chart, String values, String... arguments) throws IOException {
        var file = Files.writeString(folder.resolve("values.yaml"), values);
        var command = new ArrayList<>(List.of(HELM, "template", "--set=image=usher", "--values=" + file));
        command.addAll(List.of(arguments));
        command.add(chart.toString());
        var manifests = new ArrayList<JsonObject>();
        new Load(LoadSettings.builder().build())
                .loadAllFromString(ExternalProgram.run(folder, command.toArray(String[]::new)))
                .forEach(document -> manifests.add(new JsonObject((Map<String, Object>) document)));
        return new RenderedChart(List.copyOf(manifests));
    }

    /// Unpacks the chart of a release from the repository's history into `folder`, and returns the chart's path.
    static Path unpack(Release release, Path folder) {
        ExternalProgram.run(
                folder,
                "sh",
                "-c",
                "git -C \"$0\" archive " + release.commit() + " | tar -x --one-top-level=released",
                CHART.toString());
        return folder.resolve("released");
    }

    JsonObject manifest(String kind, String name) {
        return manifests.stream()
                .filter(each -> at(each, "/kind").equals(kind)
                        && at(each, "/metadata/name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(kind + " " + name + " is not among " + kindsAndNames()));
    }

    /// Lists the manifests in the form `Service/usher`.
    List<String> kindsAndNames() {
        return manifests.stream()
                .map(each -> at(each, "/kind") + "/" + at(each, "/metadata/name"))
                .toList();
    }

    /// Returns the value at a JSON pointer, which must exist.
    static Object at(JsonObject manifest, String pointer) {
        return Objects.requireNonNull(JsonPointer.from(pointer).queryJson(manifest), pointer);
    }

    /// Returns the objects of the list at a JSON pointer.
    static Stream<JsonObject> objects(JsonObject manifest, String pointer) {
        return ((JsonArray) at(manifest, pointer)).stream().map(JsonObject.class::cast);
    }
}
