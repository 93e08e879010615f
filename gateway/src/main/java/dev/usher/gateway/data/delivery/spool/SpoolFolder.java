package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSpool;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.SpoolStatus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The folder of one listener's spool. It can be read whether or not a gateway uses it: no public method changes it.
///
/// @param protocol `tcp` or `udp`
public record SpoolFolder(Path path, ListenerName listener, String protocol) {
    private static final Pattern NAME = Pattern.compile("(" + NameSyntax.REGEX + ")\\.(tcp|udp)(\\.\\d{1,2})?");
    private static final String LINK = ".link";

    /// How many gateways with one `data_dir` can have a spool for listeners of the same name.
    private static final int NAMESAKES_MAX = 99;

    /// Returns the folder in which `listener` has its spool, or would have it.
    public static SpoolFolder of(Path dataDir, ListenerSettings listener) {
        return of(dataDir, ListenerSpool.of(listener));
    }

    public static SpoolFolder of(Path dataDir, ListenerSpool spool) {
        var settings = spool.settings();
        var parent = settings == null || settings.dir() == null ? root(dataDir) : settings.dir();
        var protocol = spool.udp() ? "udp" : "tcp";
        var path = parent.resolve(spool.listener() + "." + protocol)
                .toAbsolutePath()
                .normalize();
        return new SpoolFolder(path, spool.listener(), protocol);
    }

    /// Returns this folder and its numbered namesakes, such as `syslog.tcp.2`, in the order in which a gateway
    /// tries them: first those with messages, and last those that do not exist.
    List<SpoolFolder> withNamesakes() {
        return IntStream.rangeClosed(1, NAMESAKES_MAX)
                .mapToObj(number -> number == 1 ? path : path.resolveSibling(path.getFileName() + "." + number))
                .map(each -> new SpoolFolder(each, listener, protocol))
                .collect(Collectors.groupingBy(SpoolFolder::rank, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private int rank() {
        try {
            return !Files.isDirectory(path) ? 2 : SpoolFiles.segments(path).isEmpty() ? 1 : 0;
        } catch (IOException _) {
            // The folder belongs to another user.
            return 3;
        }
    }

    /// Returns the folder among this one and its namesakes that belongs to the gateway of `file`, or that it would
    /// get. It is for commands, which know only that file, and must not act on the spool of a gateway beside it.
    public SpoolFolder ofGatewayWith(Path file) throws IOException {
        SpoolFolder unclaimed = null;
        for (var each : withNamesakes()) {
            var owner = SpoolOwner.read(each.path);
            if (owner != null && owner.hasFile(file)) {
                return each;
            }
            if (unclaimed == null && !each.isUsedByOtherThan(file)) {
                unclaimed = each;
            }
        }
        return Objects.requireNonNullElse(unclaimed, this);
    }

    /// Whether a running gateway uses this spool whose configuration is not `file`.
    public boolean isUsedByOtherThan(Path file) throws IOException {
        var owner = SpoolOwner.read(path);
        return owner != null && owner.address() != null && owner.hasOtherFileThan(file) && isInUse();
    }

    /// Returns the folders of all spools that a gateway with this `data_dir` has had, also those outside it.
    public static List<SpoolFolder> findAll(Path dataDir) throws IOException {
        var found = new ArrayList<SpoolFolder>();
        for (var entry : SpoolFiles.list(root(dataDir))) {
            boolean isLink = entry.toString().endsWith(LINK) && Files.isSymbolicLink(entry);
            var path = isLink ? Files.readSymbolicLink(entry) : entry;
            var name = NAME.matcher(String.valueOf(path.getFileName()));
            if (name.matches() && Files.isDirectory(path)) {
                found.add(new SpoolFolder(path, new ListenerName(name.group(1)), name.group(2)));
            }
        }
        return found;
    }

    private static Path root(Path dataDir) {
        return dataDir.resolve("spool").toAbsolutePath().normalize();
    }

    /// Creates a link in `dataDir` to this folder if it lies elsewhere, so that [#findAll] finds it when the
    /// configuration no longer names it.
    void register(Path dataDir) throws IOException {
        var root = root(dataDir);
        var link = linkIn(dataDir);
        if (!root.equals(path.getParent()) && !Files.isSymbolicLink(link)) {
            SpoolFiles.createFolder(root);
            Files.createSymbolicLink(link, path);
        }
    }

    private Path linkIn(Path dataDir) {
        return root(dataDir)
                .resolve("%s.%08x%s"
                        .formatted(path.getFileName(), path.toString().hashCode(), LINK));
    }

    /// Deletes this spool if it holds no message and no process has it open, and the folder `spool` in `dataDir`
    /// with the last spool. Files that no spool writes stay, and so do their folders.
    void deleteIfEmpty(Path dataDir) throws IOException {
        try (var lock = FileChannel.open(path.resolve(SpoolLocks.FILE_NAME), StandardOpenOption.WRITE)) {
            if (!SpoolLocks.tryExcludeOthers(lock)) {
                return;
            }
            var status = status(false);
            if (status.messages() > 0 || status.fault() != null) {
                return;
            }
            for (var name : SpoolFiles.segments(path)) {
                // The cursor goes after its segment, which would otherwise be replayed after a crash.
                Files.deleteIfExists(name.file());
                Files.deleteIfExists(name.cursorFile());
                Files.deleteIfExists(name.unsyncedFile());
            }
            SpoolFiles.list(path).forEach(SpoolFiles::deleteIfEmptyFolder);
            Files.deleteIfExists(path.resolve(SpoolOwner.FILE_NAME));
            Files.delete(path.resolve(SpoolLocks.FILE_NAME));
        }
        SpoolFiles.deleteIfEmptyFolder(path);
        Files.deleteIfExists(linkIn(dataDir));
        SpoolFiles.deleteIfEmptyFolder(root(dataDir));
    }

    /// Returns the spool's status from its files alone, with all messages counted as adopted. It reads only the
    /// ends of the files.
    public SpoolStatus status(boolean orphaned) throws IOException {
        long bytes = 0;
        long messages = 0;
        long aside = 0;
        long asideBytes = 0;
        long oldest = Long.MAX_VALUE;
        String fault = null;
        for (var name : SpoolFiles.segments(path)) {
            boolean isAside = QueueName.parse(name.queue()).isAside();
            long length = name.file().toFile().length();
            bytes += length;
            asideBytes += isAside ? length : 0;
            try {
                var segment = Segment.open(name, SpoolStorage.FILES, SpoolFiles::read);
                // A gateway may have replayed it meanwhile.
                if (Files.exists(name.file())) {
                    messages += segment.unconfirmedMessages();
                    aside += isAside ? segment.unconfirmedMessages() : 0;
                    oldest = isAside ? oldest : Math.min(oldest, segment.oldestMillis);
                }
            } catch (IOException failure) {
                fault = SpoolFiles.describe(failure);
            }
        }
        var arrival = messages == aside ? null : Instant.ofEpochMilli(oldest);
        return new SpoolStatus(
                listener,
                protocol,
                path.toString(),
                orphaned,
                0,
                bytes,
                messages,
                0,
                arrival,
                messages,
                0,
                0,
                0,
                0,
                fault,
                aside,
                asideBytes);
    }

    /// Returns the status of an orphaned spool whose folder cannot be read, so that its messages cannot be counted.
    SpoolStatus statusAsUnreadable(IOException failure) {
        var fault = SpoolFiles.describe(failure);
        return new SpoolStatus(listener, protocol, path.toString(), true, 0, 0, 0, 0, null, 0, 0, 0, 0, 0, fault, 0, 0);
    }

    /// Whether a running gateway has this spool open. That gateway's own process must not call it, as it would lose
    /// its locks.
    public boolean isInUse() throws IOException {
        return SpoolLocks.isInUse(path);
    }

    /// Visits the batches that are not confirmed, queue by queue, with the earlier ones of a Device first.
    ///
    /// @param visitor gets the name of the queue and each batch
    /// @return how many messages are damaged
    public long forEachBatch(BiConsumer<String, SpoolBatch> visitor) throws IOException {
        return forEachBatch(_ -> true, visitor);
    }

    /// Visits the unconfirmed batches of the queues that pass `queues`, with the earlier ones of a Device first.
    /// Returns how many messages are damaged.
    public long forEachBatch(Predicate<QueueName> queues, BiConsumer<String, SpoolBatch> visitor) throws IOException {
        var names = SpoolFiles.segments(path).stream()
                .filter(name -> queues.test(QueueName.parse(name.queue())))
                .sorted(Comparator.comparing(name -> QueueName.parse(name.queue()), QueueName.oldestFirst()))
                .toList();
        long damaged = 0;
        for (var name : names) {
            var segment = Segment.open(name, SpoolStorage.FILES, DamageSkippingReader::readAtOnce);
            while (segment.hasUnread()) {
                var part = segment.peek();
                segment.advancePast(part);
                // A gateway may have replayed it meanwhile.
                damaged += Files.exists(name.file()) ? part.damagedMessages() : 0;
                part.batches().forEach(batch -> visitor.accept(name.queue(), batch));
            }
        }
        return damaged;
    }
}
