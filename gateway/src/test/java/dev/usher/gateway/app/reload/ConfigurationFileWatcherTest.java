package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationFileWatcherTest {

    @TempDir
    private Path folder = Path.of("");

    private Path file = Path.of("");

    @BeforeEach
    void write() throws IOException {
        file = folder.resolve("gateway.yaml");
        Files.writeString(file, "password: ${file:secret}\n");
        Files.writeString(folder.resolve("secret"), "first");
    }

    @Test
    void reportsNoChangeOfAnUnchangedFile() {
        var watcher = new ConfigurationFileWatcher(file);

        assertThat(changes(watcher)).isZero();
    }

    @Test
    void reportsNewContentOnce() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);

        Files.writeString(file, "other: text\n");

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void reportsAChangeBeforeTheFirstCheck() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);

        Files.writeString(file, "other: text\n");

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void waitsUntilTheFileIsNoLongerWritten() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);

        for (int line = 1; line < 5; line++) {
            Files.writeString(file, "half\n".repeat(line));
            assertThat(watcher.hasChanged()).isFalse();
        }

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void reportsAReplacedFile() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);
        var next = folder.resolve("next.yaml");

        Files.writeString(next, "password: ${file:other0}\n");
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void reportsAChangedSymbolicLink() throws IOException {
        for (var version : new String[] {"1", "2"}) {
            Files.createDirectories(folder.resolve(version));
            Files.writeString(folder.resolve(version).resolve("gateway.yaml"), "version: " + version + "\n");
        }
        var data = folder.resolve("..data");
        Files.createSymbolicLink(data, Path.of("1"));
        var link = folder.resolve("linked.yaml");
        Files.createSymbolicLink(link, Path.of("..data/gateway.yaml"));
        var watcher = new ConfigurationFileWatcher(link);
        changes(watcher);

        var next = folder.resolve("..next");
        Files.createSymbolicLink(next, Path.of("2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void reportsAChangedSecretFile() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);

        Files.writeString(folder.resolve("secret"), "second");

        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void watchesTheSecretFilesOfTheNewContent() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        Files.writeString(file, "password: ${file:other}\n");
        assertThat(changes(watcher)).isEqualTo(1);

        Files.writeString(folder.resolve("secret"), "second");
        assertThat(changes(watcher)).isZero();
        Files.writeString(folder.resolve("other"), "second");
        assertThat(changes(watcher)).isEqualTo(1);
    }

    @Test
    void ignoresANewModificationTimeOfTheSameContent() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);

        Files.setLastModifiedTime(file, FileTime.fromMillis(1_800_000_000_000L));

        assertThat(changes(watcher)).isZero();
    }

    @Test
    void ignoresContentMarkedAsSeen() throws IOException {
        var watcher = new ConfigurationFileWatcher(file);
        changes(watcher);
        Files.writeString(file, "other: text\n");

        watcher.markAsSeen();

        assertThat(changes(watcher)).isZero();
    }

    private static int changes(ConfigurationFileWatcher watcher) {
        int changes = 0;
        for (int check = 0; check < 5; check++) {
            if (watcher.hasChanged()) {
                changes++;
            }
        }
        return changes;
    }
}
