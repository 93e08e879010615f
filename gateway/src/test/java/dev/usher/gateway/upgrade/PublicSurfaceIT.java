package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.upgrade.surface.CurrentSurface;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import dev.usher.gateway.upgrade.surface.SurfaceComparison;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the public surface of this build with the lists in `src/test/releases/COMMIT/surface`, which
/// `src/test/releases/write-surface` writes for a release.
///
/// A default that was changed on purpose is announced in the upgrade steps and in `surface/announced/`, in a file named
/// like its list, by a line with the subject, a tab and `default=` with the new value. So is, with `type=`, a
/// list that is now split at commas, if none of its values could contain one.
class PublicSurfaceIT {
    private static final Path RELEASES = Path.of("src/test/releases");

    @TempDir
    static Path folder = Path.of("");

    @BeforeAll
    static void writeListsIfAsked() throws Exception {
        var release = System.getProperty("usher.surface.write");
        if (release != null) {
            var target = Files.createDirectories(RELEASES.resolve(release).resolve("surface"));
            for (var list : CurrentSurface.get(folder).lists().entrySet()) {
                Files.writeString(
                        target.resolve(list.getKey() + ".txt"),
                        "# Written by write-surface from " + release + ". Do not edit: see PublicSurfaceIT.\n"
                                + list.getValue().text());
            }
        }
    }

    @Test
    void allThatAReleaseOfferedIsStillThere() throws Exception {
        var current = CurrentSurface.get(folder);
        var changes = new ArrayList<String>();

        for (var file : releasedLists()) {
            var announced = file.resolveSibling("announced").resolve(file.getFileName());
            var comparison = new SurfaceComparison(
                    SurfaceList.parse(ProjectFiles.read(file)),
                    current.list(listName(file)),
                    SurfaceList.parse(Files.exists(announced) ? ProjectFiles.read(announced) : ""));
            comparison.breakingChanges().forEach(change -> changes.add(RELEASES.relativize(file) + ": " + change));
        }

        assertThat(String.join("\n", changes)).isEmpty();
    }

    @Test
    void eachPartOfTheSurfaceHasAReleasedList() throws Exception {
        assertThat(releasedLists())
                .filteredOn(file ->
                        !SurfaceList.parse(ProjectFiles.read(file)).subjects().isEmpty())
                .map(PublicSurfaceIT::listName)
                .containsAll(CurrentSurface.get(folder).lists().keySet());
    }

    private static List<Path> releasedLists() {
        return ProjectFiles.find(RELEASES, ".txt").stream()
                .filter(file -> file.resolveSibling("").endsWith("surface"))
                .toList();
    }

    private static String listName(Path file) {
        return file.getFileName().toString().replace(".txt", "");
    }
}
