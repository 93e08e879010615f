package dev.usher.gateway.app;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/// Tells two installations of Usher apart, even of the same version.
final class ProgramFingerprint {

    private ProgramFingerprint() {}

    /// A text that changes when `usher.jar` is installed or built again, which gives it a new inode or time.
    static String identify() throws IOException {
        var jar = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(entry -> entry.endsWith("usher.jar") && Files.exists(entry))
                .findFirst();
        if (jar.isEmpty()) {
            return VersionCommand.currentVersion();
        }
        var attributes = Files.readAttributes(jar.get(), BasicFileAttributes.class);
        return VersionCommand.currentVersion() + " " + attributes.fileKey() + " " + attributes.lastModifiedTime();
    }
}
