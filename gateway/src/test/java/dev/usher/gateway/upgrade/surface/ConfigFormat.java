package dev.usher.gateway.upgrade.surface;

import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ReferenceConfigFiles;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.config.SidecarSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The keys that the reader of a configuration file accepts.
public record ConfigFormat(List<ConfigKey> keys) {

    /// @param folder gets the files that the examples name
    static ConfigFormat ofGateway(Path folder) throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
        var text = ProjectFiles.read(ReferenceConfigFiles.FOLDER.resolve("gateway.yaml"));
        var example = new ConfigExample(
                ProjectFiles.parseYaml(text),
                changed -> GatewayConfiguration.parse("gateway.yaml", changed, folder, _ -> null)
                        .value());
        return find(GatewayConfiguration.KEYS, text, Map.of("listeners", "protocol"), List.of(example));
    }

    static ConfigFormat ofSidecar(Path folder) throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
        var text = ProjectFiles.read(ReferenceConfigFiles.FOLDER.resolve("sidecar.yaml"));
        var file = folder.resolve("sidecar.yaml");
        var gateway = JsonObject.of("address", "127.0.0.1:8482", "ca_file", "certs/collectors-ca.crt");
        var example = new ConfigExample(ProjectFiles.parseYaml(text), changed -> {
                    TestCertificates.write(file, changed);
                    return SidecarSettings.read(file).value();
                })
                .with("gateways", JsonArray.of(gateway));
        var releases = JsonObject.of("driver", "release_dir", "directory", "releases", "run", JsonArray.of("run"));
        return find(
                SidecarSettings.KEYS,
                text,
                Map.of("update", "driver"),
                List.of(example, example.with("update", releases)));
    }

    private static ConfigFormat find(
            Section<?> root, String text, Map<String, String> kindKeys, List<ConfigExample> examples) {

        return new ConfigFormat(new ConfigKeyFinder(kindKeys, new ConfigDefaultFinder(text, root))
                .find(examples, DeclaredKeys.bySection(root).keySet()));
    }

    SurfaceList list() {
        var list = new SurfaceList();
        for (var key : keys) {
            list.put(key.path(), "type", key.type().name().toLowerCase(Locale.ROOT));
            list.addMembers(key.path(), "values", key.choices());
            if (!key.range().isEmpty()) {
                list.put(key.path(), "range", key.range());
            }
            boolean isRequired = key.defaultValue().equals(ConfigKey.REQUIRED);
            var section = key.section().isEmpty() ? "(file)" : key.section();
            list.addMembers(section, "requires", isRequired ? List.of(key.name()) : List.of());
            if (!isRequired) {
                list.put(key.path(), "default", key.defaultValue());
            }
        }
        return list;
    }
}
