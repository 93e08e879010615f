package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static dev.usher.gateway.control.cluster.TestClusterEditing.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.SettingsLevels;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Changes by the API of how gateways speak to services.
class ClusterServiceSettingsTest {

    private static final ClusterName EU = new ClusterName("eu-west");

    private final TestClusterEditing editors = new TestClusterEditing();
    private final String authority = new TestCertificates().caPem();

    @BeforeEach
    void createCluster() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
    }

    @Test
    void settingsAreStoredAndLoggedWithoutTheCertificate() {
        var tls = new JsonObject().put("ca", authority).put("server_name", "collectors.internal");

        var row = done(update(new JsonObject().put("protocol", "h2").put("tls", tls)));

        assertThat(row.settings().policies().services())
                .isEqualTo(Map.of(
                        new ServiceName("http"),
                        new ServiceSettings(Protocol.H2, new ServiceSettings.Tls(authority, "collectors.internal"))));
        assertThat(editors.lastEntry().description())
                .isEqualTo("services.http.protocol: none → h2; services.http.tls.ca: replaced;"
                        + " services.http.tls.enabled: none → true;"
                        + " services.http.tls.server_name: none → collectors.internal");
    }

    @Test
    void anotherCertificateIsAChange() {
        var tls = new JsonObject().put("ca", authority);
        done(update(new JsonObject().put("protocol", "h2").put("tls", tls)));

        done(update(new JsonObject().put("protocol", "h2").put("tls", tls.put("ca", new TestCertificates().caPem()))));
        assertThat(editors.lastEntry().description()).isEqualTo("services.http.tls.ca: replaced");

        done(update(new JsonObject().put("protocol", "h2")));
        assertThat(editors.lastEntry().description()).isEqualTo("services.http.tls.ca: removed");
    }

    @Test
    void omittedServicesStayAndNullRemovesThem() {
        done(update(new JsonObject().put("protocol", "h2c")));

        var row = done(editors.clusters.update(AUTHOR, EU, null, "{\"retry\": {\"budget_percent\": 10}}", false));
        assertThat(row.settings().policies().services()).hasSize(1);

        row = done(editors.clusters.update(AUTHOR, EU, null, "{\"services\": null}", false));
        assertThat(row.settings().policies().services()).isEmpty();
    }

    @Test
    void compressionOutlastsOtherEdits() {
        done(update(new JsonObject().put("compression", "gzip")));

        var row = done(editors.clusters.update(AUTHOR, EU, null, "{\"retry\": {\"budget_percent\": 10}}", false));

        assertThat(SettingsLevels.needed(row.settings())).containsKey("services.*.compression: gzip");
    }

    @Test
    void aPathThatTheDevicesOfAnOtlpListenerCannotFollowIsRefused() {
        var file = """
                version: 1
                store:
                listeners:
                  - {name: in, protocol: syslog, address: "127.0.0.1:0", director_protocol: otlp_http,
                     target: {cluster: eu-west, service: http}}
                """;
        editors.declared =
                DeclaredClustersAndListeners.of(GatewayConfiguration.parse("gateway.yaml", file, Path.of(""), _ -> null)
                        .value());

        editors.devices.create(AUTHOR, """
                {"name": "fw", "type": "firewall", "address": "10.0.0.1", "cluster": "eu-west"}""", false);

        assertThat(refused(update(new JsonObject().put("path_prefix", "/{tenant}"))))
                .singleElement()
                .asString()
                .contains("listener in sends OTLP", "or a fixed path");
    }

    @Test
    void mistakesAreReportedWithTheirPointer() {
        assertThat(refused(update(
                        new JsonObject().put("protocol", "h2c").put("tls", new JsonObject().put("enabled", true)))))
                .containsExactly(
                        "/services/http/tls/enabled invalid_value: services.http.tls.enabled: true (expected: false"
                                + " with protocol: h2c; h2 is HTTP/2 with TLS)");
        assertThat(refused(editors.clusters.update(
                        AUTHOR, EU, null, "{\"services\": {\"otlp.grpc\": {\"protocol\": \"h2\"}}}", false)))
                .containsExactly("/services/otlp.grpc service_missing: services.otlp.grpc: no Director has this service"
                        + " (expected: http)");
    }

    @Test
    void tlsSettingsWithoutEnabledAreRefused() {
        var service = new JsonObject().put("tls", new JsonObject().put("ca", authority));

        assertThat(refused(update(service)))
                .singleElement()
                .asString()
                .startsWith("/services/http/tls/enabled ")
                .contains("missing (expected: true");
    }

    /// Sidecars check the same service as gateways.
    @Test
    void sidecarsGetANewConfigurationWhenTheirChecksNeedTls() {
        assertThat(sidecarConfig()).contains("revision: 1\n").doesNotContain("tls: true");

        done(update(new JsonObject().put("protocol", "h2c")));
        assertThat(sidecarConfig()).contains("revision: 1\n").doesNotContain("tls: true");

        done(update(new JsonObject().put("protocol", "h2")));
        assertThat(sidecarConfig()).contains("revision: 3\n", "probe: {check: http, service: \"http\"", ", tls: true,");

        done(editors.clusters.update(AUTHOR, EU, null, "{\"health\": {\"check\": \"tcp\"}}", false));
        assertThat(sidecarConfig()).contains("revision: 4\n").doesNotContain("tls: true");
    }

    private String sidecarConfig() {
        return done(editors.clusters.sidecarConfig(EU, ""));
    }

    private CompletableFuture<ChangeResult<ClusterRow>> update(JsonObject http) {
        var body = new JsonObject().put("services", new JsonObject().put("http", http));
        return editors.clusters.update(AUTHOR, EU, null, body.encode(), false);
    }
}
