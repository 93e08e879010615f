package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.shared.ForwardProxy;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterSecretsTest {
    private static final String HEADERS = """
            {"services": {"http": {"headers": {"health_checks": true, "set": {"Key": {"secret": "hunter2"}}}}}}""";

    private static final String PROXY = """
            {"access": {"tokens": {"issuers": [{"name": "p", "issuer": "https://a.test", "audience": "u",
              "subjects": ["a"], "proxy": "ada:hunter2@[::1]:3128"}]}}}""";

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
    void aProxysPasswordIsStoredSealedAndOpensOnlyWithItsKey() {
        var change = editors.clusters.update(
                new ChangeAuthor("ops@example.com", ""), new ClusterName("eu-west"), null, PROXY, false);
        var columns = RowFormat.CLUSTER.toColumns().apply(TestClusterEditing.done(change));
        var read = RowFormat.CLUSTER.fromColumns().apply(columns::get).settings();

        assertThat(columns.toString()).doesNotContain("hunter2", "YWRhOmh1bnRlcjI");
        assertThat(openProxy(read, TestClusterEditing.ENCRYPTOR))
                .isEqualTo(new ForwardProxy("[::1]", 3128, new SecretText("Basic YWRhOmh1bnRlcjI=")));
        assertThat(openProxy(read, SecretEncryptor.of(SecretEncryptor.newKey())))
                .isNull();
    }

    @Test
    void sidecarsOnlyConnectWhereChecksNeedHeaders() {
        var cluster = TestClusterEditing.done(setHeaders()).settings();

        assertThat(SidecarConfigWriter.write(cluster, List.of(), List.of())).contains("check: tcp");
    }

    private CompletableFuture<ChangeResult<ClusterRow>> setHeaders() {
        return editors.clusters.update(
                new ChangeAuthor("ops@example.com", ""), new ClusterName("eu-west"), null, HEADERS, false);
    }

    private static ServiceHeaders open(ClusterSettings cluster, SecretEncryptor key) {
        var services = new ClusterSecrets(key).open(cluster).policies().services();
        return ServiceHeaders.of(services.values().iterator().next().headers());
    }

    private static @Nullable ForwardProxy openProxy(ClusterSettings cluster, SecretEncryptor key) {
        var issuers = new ClusterSecrets(key).open(cluster).access().tokens().issuers();
        return Objects.requireNonNull(issuers.getFirst().proxy()).opened();
    }
}
