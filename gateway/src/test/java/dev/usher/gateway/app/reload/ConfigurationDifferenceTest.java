package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ReferenceConfigFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationDifferenceTest {

    private static final String TEXT = """
            version: 1
            gateway: {name: edge}
            admin:
              address: 127.0.0.1:8480
              sessions: {idle: 30m}
              api_tokens:
                - {name: ci, email: ci@example.com, digest: "sha256:3f1f5cbd2c0bd1bd0b3ef0f0a2c3d1f9a1b1f0c55ea2d30c3c84e6ab6d1c2e01", permissions: [CLUSTER_READ]}
            store: {}
            log: {format: text}
            listeners:
              - {name: agents, address: 127.0.0.1:8080, token: not_required, target: {cluster: one, service: http}}
              - {name: others, address: 127.0.0.1:8081, limits: {connections: 7}, target: {cluster: two, service: http}}
            clusters:
              - name: one
                directors:
                  - {name: a-1, address: 127.0.0.1, port: 19101, services: {http: 80}}
                  - {name: a-2, address: 127.0.0.1, port: 19103, services: {http: 80}}
                  - {name: a-3, address: 127.0.0.1, port: 19105, services: {http: 80}}
              - name: two
                access: {restriction: {enabled: true, sources: [192.0.2.1]}}
                directors:
                  - {name: b-1, address: 127.0.0.1, port: 19201, services: {http: 80}}
                  - {name: b-2, address: 127.0.0.1, port: 19203, services: {http: 80}}
                  - {name: b-3, address: 127.0.0.1, port: 19205, services: {http: 80}}
            """;

    @Test
    void isEmptyForTheSameConfiguration() {
        assertThat(difference(TEXT)).isEqualTo(new ConfigurationDifference(List.of(), List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "name: edge,                        name: other,          gateway: changed",
        "name: edge,                        'name: edge, event_loops: 3', gateway: changed",
        "127.0.0.1:8480,                    127.0.0.1:8490,       admin.address: changed",
        "idle: 30m,                         idle: 31m,            admin.sessions: changed",
        "store: {},                         store: {url: 'sqlite:x.db'}, store: changed",
        "format: text,                      format: json,         log: changed",
        "store: {},                         'store: {}\ntracing: {endpoint: http://a}', tracing: changed",
    })
    void findsChangesThatNeedARestart(String old, String replacement, String path) {
        var difference = difference(TEXT.replace(old, replacement));

        assertThat(difference.restartRequired()).contains(path);
    }

    @ParameterizedTest
    @CsvSource({
        "[CLUSTER_READ],                    [DEVICE_READ],        admin.api_tokens",
        "not_required,                      as_cluster,           listener agents (token)",
        "{cluster: one,                     {cluster: two,        listener agents (routes)",
        "127.0.0.1:8081,                    127.0.0.1:8082,       listener others (address)",
        "name: others,                      'name: others, protocol: tcp', listener others (protocol)",
        "connections: 7,                    connections: 8,       listener others (limits)",
        "limits: {connections: 7},          'limits: {connections: 7}, timeouts: {idle: 1s}', listener others (timeouts for new connections)",
        "192.0.2.1,                         192.0.2.2,            cluster two (access)",
        "name: b-3,                         name: b-4,            cluster two (directors)",
        "name: two,                         'name: two\n    services: {http: {protocol: h2}}', cluster two (services)",
    })
    void findsReloadableChanges(String old, String replacement, String change) {
        var difference = difference(TEXT.replace(old, replacement));

        assertThat(difference.restartRequired()).isEmpty();
        assertThat(difference.reloadable()).containsExactly(change);
    }

    @Test
    void findsAddedAndRemovedClusters() {
        var difference = difference(TEXT.replace("name: two", "name: three").replace("cluster: two", "cluster: three"));

        assertThat(difference.restartRequired()).isEmpty();
        assertThat(difference.reloadable())
                .containsExactly("listener others (routes)", "cluster three (new)", "cluster two (removed)");
    }

    @Test
    void findsAnotherOrderOfDirectors() {
        var difference = difference(TEXT.replaceFirst("(.*b-1.*\n)(.*b-2.*\n)", "$2$1"));

        assertThat(difference.reloadable()).containsExactly("cluster two (directors)");
    }

    @Test
    void findsAddedAndRemovedListeners() {
        var difference = difference(TEXT.replace("name: others", "name: new"));

        assertThat(difference)
                .isEqualTo(new ConfigurationDifference(
                        List.of(), List.of("listener new (new)", "listener others (removed)")));
    }

    /// Whatever is added to the configuration later, a change of it must be applied or reported.
    @Tag("full")
    @Test
    void noChangeOfAValueInTheReferenceFileGoesUnnoticed(@TempDir Path folder) throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
        var lines = Files.readAllLines(ReferenceConfigFiles.FOLDER.resolve("gateway.yaml"));
        var reference = parse(lines, folder);
        int noticed = 0;

        for (int i = 0; i < lines.size(); i++) {
            for (var line : variants(lines.get(i))) {
                var changed = new ArrayList<>(lines);
                changed.set(i, line);
                var other = parse(changed, folder);
                if (other.isPresent() && !settingsOf(other.get()).equals(settingsOf(reference.orElseThrow()))) {
                    assertThat(ConfigurationDifference.between(reference.orElseThrow(), other.get()))
                            .as(line)
                            .isNotEqualTo(new ConfigurationDifference(List.of(), List.of()));
                    noticed++;
                }
            }
        }

        assertThat(noticed).isGreaterThan(100);
    }

    /// Returns the configuration without the note of which keys `enabled` its file leaves out, which is no setting.
    private static GatewayConfiguration settingsOf(GatewayConfiguration all) {
        return new GatewayConfiguration(
                all.gateway(),
                all.admin(),
                all.metrics(),
                all.control(),
                all.store(),
                all.log(),
                all.tracing(),
                all.listeners(),
                all.clusters(),
                List.of());
    }

    /// The line with its value left out, with another number, and with the opposite flag.
    private static Set<String> variants(String line) {
        if (!line.matches(" *(- )?[a-z_]+: .+")) {
            return Set.of();
        }
        return Stream.of(
                        line.replaceFirst(": .+", ":"),
                        line.replaceFirst(": (\\d)", ": 1$1").replace(": unlimited", ": 7"),
                        line.contains(": true") ? line.replace("true", "false") : line.replace(": false", ": true"))
                .filter(variant -> !variant.equals(line))
                .collect(Collectors.toSet());
    }

    /// Empty if it has a mistake.
    private static Optional<GatewayConfiguration> parse(List<String> lines, Path folder) {
        try {
            return Optional.of(GatewayConfiguration.parse("gateway.yaml", String.join("\n", lines), folder, _ -> null)
                    .value());
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }

    @Test
    void aNewVersionIsAppliedByAReload(@TempDir Path folder) throws IOException {
        var text = TEXT + """
    update: {mode: auto, method: immediate, version: 1.0.0}
control: {address: "127.0.0.1:8490", tls: {cert_file: "%1$s", key_file: "%1$s"}}
""".formatted(Files.createFile(folder.resolve("control.pem")));

        assertThat(ConfigurationDifference.between(configuration(text), configuration(text.replace("1.0.0", "1.1.0"))))
                .isEqualTo(new ConfigurationDifference(List.of(), List.of("cluster two (update)")));
    }

    private static ConfigurationDifference difference(String text) {
        return ConfigurationDifference.between(configuration(TEXT), configuration(text));
    }

    private static GatewayConfiguration configuration(String text) {
        return GatewayConfiguration.parse("gateway.yaml", text, Path.of("/etc/usher"), _ -> null)
                .value();
    }
}
