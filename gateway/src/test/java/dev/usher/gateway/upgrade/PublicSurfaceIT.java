package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.upgrade.surface.AnnouncedBreaks;
import dev.usher.gateway.upgrade.surface.BreakingChange;
import dev.usher.gateway.upgrade.surface.CurrentSurface;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import dev.usher.gateway.upgrade.surface.SurfaceComparison;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the public surface of this build with that of the last release, which `src/test/releases/write-surface` has
/// written to `src/test/releases/COMMIT/surface`. A deliberate break passes if the changelog's table of breaking
/// changes
/// has its name and its upgrade step.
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
    void allThatTheLastReleaseOfferedIsThereOrHasAnUpgradeStep() throws Exception {
        var changes = new ArrayList<BreakingChange>();
        var subjects = new ArrayList<String>();
        for (var list : CurrentSurface.get(folder).lists().entrySet()) {
            var file = Release.LAST.fixtures().resolve("surface/" + list.getKey() + ".txt");
            var released = SurfaceList.parse(ProjectFiles.read(file));
            assertThat(released.subjects()).as(file.toString()).isNotEmpty();
            changes.addAll(new SurfaceComparison(released, list.getValue()).breakingChanges());
            subjects.addAll(list.getValue().subjects());
        }
        var changelog = ProjectFiles.read(ProjectFiles.ROOT.resolve("CHANGELOG.md"));

        var mismatches = AnnouncedBreaks.since(Release.LAST.commit(), changelog).mismatches(changes, subjects);

        assertThat(String.join("\n", mismatches)).isEmpty();
    }

    @Test
    void onlyTheListsOfTheLastReleaseAreKeptAndAllAreCompared() throws Exception {
        assertThat(ProjectFiles.find(RELEASES, ".txt"))
                .filteredOn(file -> file.resolveSibling("").endsWith("surface"))
                .containsExactlyInAnyOrderElementsOf(CurrentSurface.get(folder).lists().keySet().stream()
                        .map(name -> RELEASES.resolve(Release.LAST.commit(), "surface", name + ".txt"))
                        .toList());
    }
}
