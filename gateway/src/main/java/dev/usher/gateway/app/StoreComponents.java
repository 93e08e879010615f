package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DeviceEditor;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.store.EncryptionKeyLoader;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.AccessTokenLifecycle.DeclaredConfiguration;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.DirectorName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The open store, the encryption key for its secrets, and the copy that is used while it is unreachable.
///
/// @param sharedStore whether other gateways can use the same store
record StoreComponents(
        Store store,
        SecretEncryptor secretEncryptor,
        StoreCopyCache copyCache,
        StoreCopyWriter copyWriter,
        boolean sharedStore)
        implements AutoCloseable {

    /// Opens the configured store; null if there is none.
    ///
    /// @param predecessor the id of the process that this one replaces; 0 for none
    /// @throws UncheckedIOException when the encryption key cannot be read or created
    static @Nullable StoreComponents open(GatewayConfiguration configuration, long predecessor, Ticker ticker) {
        var settings = configuration.store();
        if (settings == null) {
            return null;
        }
        try {
            var encryptor = EncryptionKeyLoader.load(settings);
            var gateway = configuration.gateway();
            var copyFile = new StoreCopyFile(
                    gateway.dataDir().resolve(gateway.name() + ".store-copy.json"), settings.databaseLocation());
            var sharedStore = settings.databaseLocation() instanceof DatabaseLocation.Postgresql;
            return open(
                    SqlStore.open(settings.databaseLocation(), copyFile.storeId(), predecessor, ticker),
                    encryptor,
                    copyFile,
                    sharedStore,
                    ticker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What the management API needs to read and change the store.
    ///
    /// @param declared clusters and listeners of the current configuration file
    /// @param stateReporter knows the use of tokens, and this gateway's address
    StoreApiDependencies apiDependencies(
            Supplier<DeclaredClustersAndListeners> declared,
            ClusterStateTracker clusterStates,
            SharedStoreHeartbeat stateReporter,
            RolloutRepository rollouts,
            Ticker ticker) {
        var random = new SecureRandom();
        Predicate<DirectorName> connected =
                director -> clusterStates.sidecarReport(director).isPresent();
        Supplier<DeclaredConfiguration> declaredConfiguration = () -> new DeclaredConfiguration(
                declared.get().clusters(), declared.get().listeners());
        return new StoreApiDependencies(
                store,
                copyCache,
                new DirectorEditor(store, declared, connected, ticker, random),
                new ClusterEditor(store, secretEncryptor, declared, connected, ticker),
                new DeviceEditor(store, declared, ticker),
                rollouts,
                new dev.usher.gateway.control.token.AccessTokenLifecycle(store, declaredConfiguration, ticker, random),
                stateReporter.revocationAwaiter(),
                stateReporter.useRecorder(),
                stateReporter.connectionCounts(),
                stateReporter.advertisedAddress());
    }

    static StoreComponents open(
            Store store, SecretEncryptor encryptor, StoreCopyFile copyFile, boolean sharedStore, Ticker ticker) {
        var copyCache = new StoreCopyCache(store, ticker);
        return new StoreComponents(
                store, encryptor, copyCache, new StoreCopyWriter(copyFile, copyCache, ticker), sharedStore);
    }

    @Override
    public void close() {
        copyWriter.close();
        store.close();
    }
}
