package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.memory.HeapFullException;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceFileWatcherTest {
    private final FakeTicker time = new FakeTicker();
    private final Path folder;
    private final Path allowed;
    private final Path denied;
    private final SourceFileWatcher watcher;
    private boolean heapFull;
    private int refusals;

    SourceFileWatcherTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        allowed = Files.writeString(folder.resolve("allowed"), "10.0.0.0/8\n");
        denied = Files.writeString(folder.resolve("denied"), "10.0.0.1\n10.0.0.2\n");
        watcher = new SourceFileWatcher(load().clusters(), time, (path, mayBeEmpty) -> {
            if (heapFull && path.equals(denied)) {
                refusals++;
                throw new IllegalArgumentException(path + ": no room", new HeapFullException(0));
            }
            return SourceFile.read(path, mayBeEmpty);
        });
    }

    @Test
    void aFileThatIsRewrittenSlowlyOpensNothing() throws IOException {
        for (var part : List.of("", "# blocked\n", "10.0.0.2\n", "10.0.0.2\n10.0.0.1\n")) {
            Files.writeString(denied, part);
            pass(SourceFileWatcher.REST.minusNanos(1));

            assertThat(inForce(denied)).containsExactlyInAnyOrder("10.0.0.1", "10.0.0.2");
        }
    }

    @Test
    void aNewSourceCountsAtOnceAndARemovedOneLeavesWhenTheFileRests() throws IOException {
        Files.writeString(denied, "10.0.0.3\n");
        pass(Duration.ZERO);
        assertThat(inForce(denied)).containsExactly("10.0.0.3", "10.0.0.1", "10.0.0.2");

        pass(SourceFileWatcher.REST);
        assertThat(inForce(denied)).containsExactly("10.0.0.3");

        Files.writeString(denied, "");
        pass(SourceFileWatcher.REST);
        assertThat(inForce(denied)).isEmpty();
        assertThat(watcher.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# none\n", "10.1.0.0/16\n10.2.0\n", "10.1.0.0/16 1;\n10.1.66.0/24 0;\n"})
    void aMissingEmptiedOrFaultyFileLeavesTheLastListButFailsAStart(String text) throws IOException {
        Files.writeString(allowed, text);
        Files.delete(denied);

        pass(SourceFileWatcher.REST);

        assertThat(inForce(allowed)).containsExactly("10.0.0.0/8");
        assertThat(inForce(denied)).hasSize(2);
        assertThat(watcher.problems()).hasSize(2);
        assertThatThrownBy(this::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("sources_file: " + allowed, "deny_file: " + denied + ": no such file");
    }

    @Test
    void aStartWaitsOnlyForAFileThatWasJustWritten() throws IOException {
        long written = Files.writeString(denied, "10.0.0.1\n").toFile().lastModified();

        assertThat(SourceFileWatcher.waitAtStart(load().clusters(), written + 1000))
                .hasSeconds(2);
        assertThat(SourceFileWatcher.waitAtStart(load().clusters(), written + 4000))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void aFileThatIsReplacedAgainAndAgainRevokes(int checksBetween) throws IOException {
        for (int check = 0; check < 20; check++) {
            if (check % checksBetween == 0) {
                var next = Files.writeString(folder.resolve("next"), "192.0.2.1\n198.51.100." + check);
                Files.move(next, allowed, StandardCopyOption.ATOMIC_MOVE);
            }
            watcher.check(false);
            time.advance(Duration.ofMillis(250));
        }

        assertThat(inForce(allowed)).contains("192.0.2.1").doesNotContain("10.0.0.0/8");
    }

    @Test
    void aFileThatKeepsGrowingIsReadOnlyAtTheEndOfALine() throws IOException {
        for (var part : List.of("192.0", ".2.0/2", "4\n")) {
            Files.writeString(allowed, part, StandardOpenOption.APPEND);
            watcher.check(false);
        }

        assertThat(inForce(allowed)).containsExactly("10.0.0.0/8", "192.0.2.0/24");
    }

    @Test
    void aRequestedReloadReadsAListOfTheSameSizeAndTime() throws IOException {
        pass(Duration.ZERO);
        var written = Files.getLastModifiedTime(denied);
        Files.setLastModifiedTime(Files.writeString(denied, "10.0.0.3\n10.0.0.4\n"), written);

        assertThat(watcher.check(true)).isTrue();

        pass(SourceFileWatcher.REST);
        assertThat(inForce(denied)).containsExactly("10.0.0.3", "10.0.0.4");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16, false", "x-UTF-16LE-BOM, false"})
    void aLastLineWithoutItsEndCountsOnlyOnceTheFileHasRested(Charset charset, boolean requested) throws IOException {
        Files.writeString(allowed, "192.0.2.1\n192.0.2.2", charset);
        watcher.check(requested);
        pass(SourceFileWatcher.REST.minusNanos(1));
        assertThat(inForce(allowed)).containsExactly("192.0.2.1", "10.0.0.0/8");
        assertThat(IpAllowList.of(List.of(), watcher.read(allowed, false))
                        .contains(IpRange.parse("192.0.2.2").first()))
                .isFalse();

        Files.writeString(allowed, "192.0.2.1\n192.0.2.21", charset);
        pass(SourceFileWatcher.REST.minusNanos(1));
        assertThat(inForce(allowed)).containsExactly("192.0.2.1", "10.0.0.0/8");

        pass(Duration.ofNanos(1));
        assertThat(inForce(allowed)).containsExactly("192.0.2.1", "192.0.2.21");

        Files.writeString(allowed, "192.0.2.1\n192.0.2.21\n192.0.2.3\r\n", charset);
        pass(Duration.ZERO);
        assertThat(inForce(allowed)).contains("192.0.2.3");
    }

    @Test
    void aReloadWaitsForALastLineWithoutItsEnd() throws IOException {
        Files.writeString(denied, "10.0.0.3", StandardOpenOption.APPEND);

        watcher.check(true);

        assertThat(watcher.awaitsRest()).isTrue();
    }

    @Test
    void aLastLineThatStaysTheSameCountsAlthoughTheFileIsReplacedAgainAndAgain() throws IOException {
        for (int second = 0; second < 10; second++) {
            var next = Files.writeString(folder.resolve("next"), "198.51.100." + second + "\n10.0.0.9");
            Files.move(next, denied, StandardCopyOption.ATOMIC_MOVE);
            pass(Duration.ofSeconds(1));

            assertThat(inForce(denied).contains("10.0.0.9")).isEqualTo(second >= 2);
        }
    }

    @Test
    void aFileIsHeldOnceHoweverOftenItIsLoaded() {
        var loaded = SourceFileWatcher.filesOf(load().clusters());

        assertThat(loaded.getFirst().sources())
                .isSameAs(watcher.read(allowed, false).sources());
    }

    @Test
    void aListWithoutRoomLeavesTheLastGoodOneAndIsTriedAgainLessAndLessOften() throws IOException {
        heapFull = true;
        Files.writeString(denied, "10.0.0.3\n");
        for (int second = 0; second < 60; second++) {
            pass(Duration.ofSeconds(1));
        }
        assertThat(inForce(denied)).containsExactly("10.0.0.1", "10.0.0.2");
        assertThat(watcher.problems()).containsExactly(denied + ": no room");
        assertThat(refusals).isEqualTo(6);

        heapFull = false;
        pass(Duration.ofMinutes(1));
        assertThat(inForce(denied)).contains("10.0.0.3");
        assertThat(watcher.problems()).isEmpty();
    }

    @Test
    void halfAListDoesNotStayInForceWhenTheWholeHasNoRoom() throws IOException {
        Files.writeString(denied, "10.0.0.3\n");
        pass(Duration.ZERO);

        heapFull = true;
        Files.writeString(denied, "10.0.0.2\n", StandardOpenOption.APPEND);
        pass(SourceFileWatcher.REST);

        assertThat(inForce(denied)).containsExactly("10.0.0.1", "10.0.0.2");
    }

    @Tag("soak")
    @Test
    void aListThatHasLeftIsNotKeptToFallBackOnWhileItsFileNeverRests() throws IOException {
        // Each list counts with its repeated lines, so the third one leaves no room for the first.
        for (int round = 1; round <= 3; round++) {
            var text = ("10.1.0." + round + "\n").repeat(SourceFile.SOURCES_MAX / 4 * 3);
            Files.move(Files.writeString(folder.resolve("next"), text), denied, StandardCopyOption.ATOMIC_MOVE);
            pass(Duration.ZERO);
        }

        heapFull = true;
        Files.writeString(denied, "10.1.0.4\n", StandardOpenOption.APPEND);
        pass(Duration.ZERO);

        assertThat(Set.copyOf(inForce(denied))).containsExactly("10.1.0.2");
    }

    private void pass(Duration duration) {
        watcher.check(false);
        watcher.check(false);
        time.advance(duration);
        watcher.check(false);
    }

    private List<String> inForce(Path file) {
        return watcher.read(file, file.equals(denied)).sources().stream()
                .map(IpRange::text)
                .toList();
    }

    private GatewayConfiguration load() {
        return GatewayConfiguration.parse("test", """
                version: 1
                listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: main, service: http}}]
                clusters:
                  - name: main
                    directors: ["127.0.0.1:1"]
                    access: {restriction: {enabled: true, sources_file: allowed}, deny_file: denied}
                """, folder, _ -> null).value();
    }
}
