package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeaderSecretsTest {
    private static final String HEADERS = """
            {"services": {"http": {"headers": {"health_checks": true, "set": {"Key": {"secret": "hunter2"}}}}}}""";

    private final TestClusterEditing editors = new TestClusterEditing();

    @BeforeEach
    void createCluster() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
    }

    @Test
    void aStoredSecretOpensOnlyWithItsKey() {
        var columns = RowFormat.CLUSTER.toColumns().apply(TestClusterEditing.done(setHeaders()));
        var read = RowFormat.CLUSTER.fromColumns().apply(columns::get).settings();

        assertThat(columns.toString()).doesNotContain("hunter2");
        assertThat(open(read, TestClusterEditing.ENCRYPTOR).fixed()).containsEntry("Key", new SecretText("hunter2"));
        assertThat(open(read, SecretEncryptor.of(SecretEncryptor.newKey())).complete())
                .isFalse();
    }

    @Test
    void sidecarsOnlyConnectWhereChecksNeedHeaders() {
        var cluster = TestClusterEditing.done(setHeaders()).settings();

        assertThat(SidecarConfigWriter.write(cluster, List.of(), List.of())).contains("check: tcp");
    }

    @Test
    void headersWaitForOlderGateways() {
        editors.store.setRunningGateways(new RunningGateway("edge-1", 3));

        assertThat(TestClusterEditing.codes(setHeaders())).containsOnly("older_gateway");
    }

    private CompletableFuture<ChangeResult<ClusterRow>> setHeaders() {
        return editors.clusters.update(
                new ChangeAuthor("ops@example.com", ""), new ClusterName("eu-west"), null, HEADERS, false);
    }

    private static ServiceHeaders open(ClusterSettings cluster, SecretEncryptor key) {
        var services = new HeaderSecrets(key).open(cluster).policies().services();
        return ServiceHeaders.of(services.values().iterator().next().headers());
    }
}
