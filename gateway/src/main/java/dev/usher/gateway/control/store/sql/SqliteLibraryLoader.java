package dev.usher.gateway.control.store.sql;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.sqlite.SQLiteJDBCLoader;

/// Loads SQLite's native library, which the driver unpacks into a folder at each start.
///
/// That folder is beside the database, because temporary folders often forbid execution. The driver does
/// not delete the file. This class does as soon as it is loaded, because a killed process could not do it
/// later. *Thread-safe.*
final class SqliteLibraryLoader {

    private static final String FOLDER_PROPERTY = "org.sqlite.tmpdir";

    /// The free disk space that unpacking needs. The library takes a little more than 1 MiB.
    private static final long NEEDED_MIB = 2;

    private SqliteLibraryLoader() {}

    /// Unpacks the native library below `folder`, loads it, and deletes the file. It does nothing if the
    /// process was started with the property `org.sqlite.tmpdir`. A second call is harmless, as the driver does
    /// not load the library twice.
    static synchronized void load(Path folder) throws IOException {
        if (System.getProperty(FOLDER_PROPERTY) != null) {
            return;
        }
        var unpacked = Files.createTempDirectory(folder, "sqlite-library-");
        System.setProperty(FOLDER_PROPERTY, unpacked.toString());
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception problem) {
            throw new IOException("SQLite's native library: " + describe(problem, folder), problem);
        } finally {
            System.clearProperty(FOLDER_PROPERTY);
            removeFiles(unpacked);
            Files.deleteIfExists(unpacked);
        }
    }

    /// Returns why the library could not be loaded, and names a full disk if that is the likely cause. The driver
    /// itself says that there is no library for this platform also when it could not write the file.
    private static String describe(Exception problem, Path folder) {
        return folder.toFile().getUsableSpace() < NEEDED_MIB * 1024 * 1024
                ? "the disk is full; unpacking needs " + NEEDED_MIB + " MiB in " + folder
                : DatabaseErrorText.of(problem);
    }

    private static void removeFiles(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                Files.deleteIfExists(file);
            }
        }
    }
}
