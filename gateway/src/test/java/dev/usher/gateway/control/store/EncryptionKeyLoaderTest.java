package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionKeyLoaderTest {

    private static final byte[] SECRET = {1, 2, 3};

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theKeyFileIsCreatedOnceAndOnlyItsOwnerMayReadIt() throws IOException {
        var settings = new StoreSettings(new DatabaseLocation.Sqlite(folder.resolve("data/usher.db")), null);

        var encrypted = EncryptionKeyLoader.load(settings).encrypt("x", SECRET);

        assertThat(EncryptionKeyLoader.load(settings).decrypt("x", encrypted)).isEqualTo(SECRET);
        var permissions = Files.getPosixFilePermissions(folder.resolve("data/usher.db.key"));
        assertThat(PosixFilePermissions.toString(permissions)).isEqualTo("rw-------");
    }

    @Test
    void aConfiguredKeyIsUsedInsteadOfAKeyFile() throws IOException {
        var key = SecretEncryptor.newKey();
        var settings = new StoreSettings(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), new SecretText(key));

        var encrypted = EncryptionKeyLoader.load(settings).encrypt("x", SECRET);

        assertThat(SecretEncryptor.of(key).decrypt("x", encrypted)).isEqualTo(SECRET);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aFileWithoutAKeyIsReportedAndNotOverwritten() throws IOException {
        var file = Files.writeString(folder.resolve("usher.db.key"), "hello");
        var settings = new StoreSettings(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), null);

        assertThatThrownBy(() -> EncryptionKeyLoader.load(settings))
                .hasMessageContaining("usher.db.key: not a key (expected: 32");
        assertThat(file).hasContent("hello");
    }
}
