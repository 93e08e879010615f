package dev.usher.foundation.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The data folder of a drained, managed sidecar as each release wrote it.
public final class ReleasedSidecarFolders {

    private ReleasedSidecarFolders() {}

    public static List<Path> all() throws IOException {
        try (var releases = Files.list(Path.of("../gateway/src/test/releases"))) {
            return releases.filter(Files::isDirectory)
                    .map(release -> release.resolve("sqlite/sidecars/m-1"))
                    .sorted()
                    .toList();
        }
    }

    public static void copy(Path recorded, Path folder) throws IOException {
        for (var file : List.of("state", "identity.pem")) {
            Files.copy(recorded.resolve(file), folder.resolve(file));
        }
    }
}
