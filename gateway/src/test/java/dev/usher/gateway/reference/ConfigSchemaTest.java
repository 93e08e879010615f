package dev.usher.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.gateway.app.command.SchemaCommand;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.Validator;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Gives the output of `usher schema` to a validator, and compares its verdicts with those of the reader.
class ConfigSchemaTest {

    private static final Validator GATEWAY = validator(print());
    private static final Validator SIDECAR = validator(print("sidecar"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config/gateway.yaml",
                "config/minimal.yaml",
                "config/otel-collector.yaml",
                "config/sidecar.yaml",
                "docker/debian/gateway.yaml",
                "docker/debian/sidecar.yaml"
            })
    void aShippedFileMatchesOnlyItsOwnSchema(String file) {
        var yaml = ProjectFiles.read(ProjectFiles.ROOT.resolve(file));

        assertThat(accepts(GATEWAY, yaml)).isEqualTo(!file.contains("sidecar"));
        assertThat(accepts(SIDECAR, yaml)).isEqualTo(file.contains("sidecar"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limits: {connections: '${env:NUMBER}'}",
                "limits: {connections: 10_000, header_size: 1.5 kib}",
                "limits: {connections_per_second: 5, body_size: unlimited}",
                "timeouts: {idle: 1h30m, read: 5 minutes, body: PT30S, connect: '${env:NUMBER}s'}",
                "forward_credentials: Yes, token: Not-Required",
                "protocol: null, limits: null, tls: null",
                "protocol: TCP, framing: lf, resend: false",
                "protocol: syslog, director_framing: lf",
                "protocol: udp, batch_delay: 0"
            })
    void ordinarySpellingsRaiseNoAlarm(String keys) {
        var yaml = withListenerKeys(keys);

        read(yaml);
        assertThat(accepts(GATEWAY, yaml)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit: {}",
                "limits: {conections: 1}",
                "limits: {connections: 0}",
                "limits: {connections: many}",
                "limits: {header_size: 64KB}",
                "timeouts: {idle: 90}",
                "forward_credentials: maybe",
                "protocol: sctp",
                "framing: lf",
                "protocol: flow, spread: true",
                "protocol: udp, spread: true",
                "tls: {}",
                "trusted_proxies: 10.0.0.1"
            })
    void mistakesAreFlagged(String keys) {
        var yaml = withListenerKeys(keys);

        assertThatThrownBy(() -> read(yaml)).isInstanceOf(ConfigException.class);
        assertThat(accepts(GATEWAY, yaml)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ingest: otlp_http", "ingest: [otlp_http, loki_push]", "method: POST, source: 10.0.0.1"})
    void aConditionOfARouteMayBeAListOrOneValue(String match) {
        var yaml = withListenerKeys("routes: [{match: {" + match + "}, target: *target}]")
                .replaceFirst("target: \\*target, ", "");

        read(yaml);
        assertThat(accepts(GATEWAY, yaml)).isTrue();
    }

    static String print(String... arguments) {
        var out = new StringWriter();
        var command = new CommandLine(new SchemaCommand()).setCaseInsensitiveEnumValuesAllowed(true);
        assertThat(command.setOut(new PrintWriter(out)).execute(arguments)).isZero();
        return out.toString();
    }

    private static String withListenerKeys(String keys) {
        return """
                version: 1
                x-target: &target {cluster: one, service: http}
                store:
                listeners:
                  - {name: in, address: '*:8080', target: *target, %s}
                """.formatted(keys);
    }

    private static void read(String yaml) {
        GatewayConfiguration.parse("gateway.yaml", yaml, Path.of(""), _ -> "5");
    }

    private static boolean accepts(Validator validator, String yaml) {
        return validator.validate(ProjectFiles.parseYaml(yaml)).getValid();
    }

    private static Validator validator(String schema) {
        return Validator.create(
                JsonSchema.of(new JsonObject(schema)),
                new JsonSchemaOptions().setBaseUri("https://usher.invalid").setDraft(Draft.DRAFT7));
    }
}
