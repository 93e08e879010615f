package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.reload.ServerCertificate;
import dev.usher.gateway.control.channel.ServedClusters;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.reconcile.InterruptibleStore;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.data.net.ServerSockets;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Outages of the store while sidecars of a managed, declared cluster are to be served.
@Tag("quick")
class ControlChannelLifecycleIT {

    private final FakeTicker time = new FakeTicker();
    private final AtomicInteger opened = new AtomicInteger();
    private final Path folder;
    private final InterruptibleStore store;
    private final StoreComponents storeComponents;
    private final ClusterStateTracker clusterStates;
    private final ServerCertificate certificate;
    private final ControlChannelLifecycle control;

    ControlChannelLifecycleIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        new TestCertificates().issue(folder, "control", "127.0.0.1");
        var database = folder.resolve("usher.db");
        this.store = new InterruptibleStore(database);
        var copy = new StoreCopyFile(folder.resolve("store-copy.json"), new Sqlite(database));
        this.storeComponents = StoreComponents.open(
                store.store, SecretEncryptor.of(SecretEncryptor.newKey()), copy, false, Ticker.system());
        var configuration = declaring(8080);
        this.clusterStates = new ClusterStateTracker(configuration.clusters(), Ticker.system());
        this.certificate = Objects.requireNonNull(ServerCertificate.load(
                Objects.requireNonNull(configuration.control()).tls()));
        this.control = new ControlChannelLifecycle(
                configuration,
                storeComponents,
                certificate,
                new DirectorHolds(new ClusterStateTracker(List.of(), Ticker.system()), null, Ticker.system()),
                new StartupSockets(new ServerSockets(Map.of()), null),
                Ticker.system());
    }

    private GatewayConfiguration declaring(int port) {
        return GatewayConfiguration.parse("gateway.yaml", """
                        version: 1
                        control:
                          address: 127.0.0.1:0
                          tls: {cert_file: control.crt, key_file: control.key}
                        store: {}
                        listeners:
                          - {name: in, address: "127.0.0.1:0", target: {cluster: eu-west, service: http}}
                        clusters:
                          - name: eu-west
                            type: managed
                            directors:
                              - {name: director-1, address: 127.0.0.1, port: 18081, services: {http: %d}}
                              - {name: director-2, address: 127.0.0.1, port: 18083, services: {http: 8080}}
                              - {name: director-3, address: 127.0.0.1, port: 18085, services: {http: 8080}}
                        """.formatted(port), folder, _ -> null)
                .value();
    }

    @AfterEach
    void close() {
        control.stop();
        certificate.close();
        storeComponents.close();
    }

    @Test
    void theChannelOpensOnceTheStoreIsReachable() {
        store.setAvailable(false);
        open();
        assertThat(control.channel()).isNull();

        store.setAvailable(true);
        time.advance(Duration.ofSeconds(2));

        ConnectionFaults.await("it has opened", () -> opened.get() == 1);
        assertThat(control.channel()).isNotNull();
        assertThat(targetRevision()).isEqualTo(1);
    }

    @Test
    void aClusterChangeDuringAStoreOutageSucceedsWhenRepeated() {
        open();
        var changed = ServedClusters.declared(declaring(9090).clusters(), Set.of());

        store.setAvailable(false);
        assertThat(control.updateClusters(changed)).isFalse();
        assertThat(targetRevision()).isEqualTo(1);

        store.setAvailable(true);
        assertThat(control.updateClusters(changed)).isTrue();
        assertThat(targetRevision()).isEqualTo(2);
    }

    private void open() {
        control.open(clusterStates, new SnapshotHolder(), List::of, time, opened::incrementAndGet);
    }

    /// Revision of the configuration that the cluster's sidecars should run.
    private @Nullable Long targetRevision() {
        return clusterStates.clusters().getFirst().targetRevision();
    }
}
