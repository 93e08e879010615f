package dev.usher.gateway.control.certificate;

import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.control.certificate.CertificateGenerator.KeyAndChain;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.SecretDecryptionException;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreUnavailableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Loads and saves certificate authorities, their private keys encrypted, and runs store transactions.
/// *Thread-safe. Everything blocks.*
record CertificateAuthorityStore(Store store, SecretEncryptor encryptor) {

    /// Work in one store transaction. The store may run it more than once.
    interface StoreTransaction<R extends ReadTransaction, T> {
        T run(R rows) throws IOException, GeneralSecurityException;
    }

    <T> T read(StoreTransaction<ReadTransaction, T> work) throws IOException, GeneralSecurityException {
        return join(store.read(unchecked(work)));
    }

    <T> T write(StoreTransaction<InternalStateTransaction, T> work) throws IOException, GeneralSecurityException {
        return join(store.writeInternalState(unchecked(work)));
    }

    @Nullable
    KeyAndChain loadSigner(ReadTransaction transaction, String name) throws GeneralSecurityException {
        var row = transaction.certificateAuthority(name).orElse(null);
        if (row == null) {
            return null;
        }
        var key = Pem.privateKey(encryptor.decrypt(keyPurpose(name), row.encryptedKey()));
        return new KeyAndChain(key, List.of(Pem.certificate(row.certificate().getBytes(StandardCharsets.US_ASCII))));
    }

    void saveSigner(InternalStateTransaction transaction, String name, KeyAndChain issuer) {
        var key = encryptor.encrypt(keyPurpose(name), issuer.key().getEncoded());
        transaction.put(new CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow(name, issuer.chainPem(), key));
    }

    private static String keyPurpose(String authority) {
        return "authority/" + authority + "/private_key";
    }

    private static <R extends ReadTransaction, T> Function<R, T> unchecked(StoreTransaction<R, T> work) {
        return rows -> {
            try {
                return work.run(rows);
            } catch (IOException | GeneralSecurityException e) {
                throw new CompletionException(e);
            }
        };
    }

    private static <T> T join(CompletableFuture<T> call) throws IOException, GeneralSecurityException {
        try {
            return call.join();
        } catch (CompletionException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof GeneralSecurityException security) {
                    throw security;
                }
                if (cause instanceof StoreUnavailableException
                        || cause instanceof SecretDecryptionException
                        || cause instanceof IllegalStateException) {
                    throw new IOException(cause.getMessage(), cause);
                }
            }
            throw e;
        }
    }
}
