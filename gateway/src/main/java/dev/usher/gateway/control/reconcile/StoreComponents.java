package dev.usher.gateway.control.reconcile;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.EncryptionKeyLoader;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// The open store, the encryption key for its secrets, and the copy that is used while it is unreachable.
///
/// @param sharedStore whether other gateways can use the same store
public record StoreComponents(
        Store store,
        SecretEncryptor secretEncryptor,
        StoreCopyCache copyCache,
        StoreCopyWriter copyWriter,
        boolean sharedStore)
        implements AutoCloseable {

    /// Opens the configured store; null if there is none.
    ///
    /// @param predecessor the id of the process that this one replaces; 0 for none
    /// @throws UncheckedIOException when the encryption key cannot be read or created, or a gateway older than the
    ///     previous release runs on the store
    public static @Nullable StoreComponents open(GatewayConfiguration configuration, long predecessor, Ticker ticker) {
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

    public static StoreComponents open(
            Store store, SecretEncryptor encryptor, StoreCopyFile copyFile, boolean sharedStore, Ticker ticker) {
        var copyCache = new StoreCopyCache(store, ticker);
        return new StoreComponents(
                store, encryptor, copyCache, new StoreCopyWriter(copyFile, copyCache, ticker), sharedStore);
    }

    /// Closes the store after a failed start, without writing the store copy. The copy's file may belong to a
    /// gateway that goes on running.
    public void abort() {
        copyWriter.setPaused(true);
        close();
    }

    @Override
    public void close() {
        copyWriter.close();
        store.close();
    }
}
