package dev.usher.gateway.app.reload;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.shared.SourceFileReader;
import dev.usher.gateway.core.net.SourceFile;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Holds the list in force for each `sources_file` and `deny_file`, and reads a file again when it changes.
///
/// A file that is being rewritten is a valid list that is too short. So a new source counts at once, but a source
/// leaves only when the file has been unchanged for [#REST]. Each file fails alone, so that a faulty one holds up no
/// revocation. *Confined to one thread.*
public final class SourceFileWatcher implements SourceFileReader {
    static final Duration REST = Duration.ofSeconds(3);

    private static final Logger LOG = System.getLogger(SourceFileWatcher.class.getName());

    private record Use(Path path, boolean mayBeEmpty) {}

    private final Ticker ticker;
    private Map<Use, WatchedFile> files = Map.of();

    SourceFileWatcher(List<ClusterSettings> clusters, Ticker ticker) {
        this.ticker = ticker;
        watch(clusters);
    }

    /// A starting gateway has no earlier list. So it reads again after this time, if a `deny_file` was just emptied.
    public static Duration waitAtStart(List<ClusterSettings> clusters, long nowMillis) {
        return Duration.ofMillis(clusters.stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.access().denyFile()))
                .filter(file -> file.sources().isEmpty())
                .mapToLong(file -> REST.toMillis()
                        - Math.abs(nowMillis - file.path().toFile().lastModified()))
                .reduce(0, Math::max));
    }

    /// Watches the files of these clusters, and no others.
    void watch(List<ClusterSettings> clusters) {
        var next = new LinkedHashMap<Use, WatchedFile>();
        for (var cluster : clusters) {
            add(cluster.access().restriction().sourcesFile(), false, next);
            add(cluster.access().denyFile(), true, next);
        }
        files = next;
    }

    private void add(@Nullable SourceFile file, boolean mayBeEmpty, Map<Use, WatchedFile> next) {
        if (file != null) {
            var use = new Use(file.path(), mayBeEmpty);
            next.put(use, files.getOrDefault(use, new WatchedFile(file, mayBeEmpty)));
        }
    }

    /// The list in force, if the file is watched.
    @Override
    public SourceFile read(Path path, boolean mayBeEmpty) {
        var watched = files.get(new Use(path, mayBeEmpty));
        return watched == null ? SourceFile.read(path, mayBeEmpty) : watched.inForce;
    }

    /// Whether a list in force has changed. Called regularly.
    ///
    /// @param requested whether somebody asks for a reload, so that a changed or faulty file is read at once
    boolean check(boolean requested) {
        boolean changed = false;
        for (var file : files.values()) {
            var before = file.inForce;
            file.check(requested);
            changed |= !before.equals(file.inForce);
        }
        return changed;
    }

    /// Whether sources are about to leave a list.
    boolean awaitsRest() {
        return files.values().stream().anyMatch(file -> file.shorter != null);
    }

    /// Why files are not in force.
    List<String> problems() {
        return files.values().stream()
                .flatMap(file -> Stream.ofNullable(file.problem))
                .distinct()
                .toList();
    }

    private final class WatchedFile {
        private final boolean mayBeEmpty;
        private SourceFile inForce;

        /// The present content, while sources that it lacks are still in force.
        private @Nullable SourceFile shorter;

        private @Nullable String problem;

        /// Null at first, as the file may have changed since the configuration was read.
        private @Nullable Object fingerprint;

        private long changedNanos;
        private boolean unread;

        WatchedFile(SourceFile inForce, boolean mayBeEmpty) {
            this.inForce = inForce;
            this.mayBeEmpty = mayBeEmpty;
        }

        void check(boolean requested) {
            long nowNanos = ticker.nanos();
            // Mended permissions change no other attribute.
            var present =
                    List.of(ConfigurationFileWatcher.fingerprint(inForce.path()), Files.isReadable(inForce.path()));
            boolean touched = !present.equals(fingerprint);
            if (touched) {
                fingerprint = present;
                changedNanos = nowNanos;
                unread = true;
                shorter = null;
            }
            if (requested ? unread || problem != null : unread && !touched) {
                readAgain();
            } else if (shorter != null && nowNanos - changedNanos >= REST.toNanos()) {
                inForce = shorter;
                shorter = null;
            }
        }

        private void readAgain() {
            unread = false;
            try {
                var read = SourceFile.read(inForce.path(), mayBeEmpty);
                problem = null;
                if (!read.equals(inForce)) {
                    accept(read);
                }
            } catch (IllegalArgumentException mistake) {
                problem = mistake.getMessage();
                LOG.log(Level.WARNING, "the last good list stays in force: {0}", problem);
            }
        }

        private void accept(SourceFile read) {
            var both = read.sources().withRestOf(inForce.sources());
            // A file that never rests would let the list grow without end.
            boolean waits = both.size() > read.sources().size() && both.size() <= 2 * SourceFile.SOURCES_MAX;
            shorter = waits ? read : null;
            inForce = waits ? new SourceFile(read.path(), both) : read;
        }
    }
}
