package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.address.HostAndPort;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The gateway to which a spool belongs, as the spool's file `owner` records it. *Immutable.*
///
/// No single property identifies a gateway: the name may be the default or follow the host, two gateways may share a
/// `data_dir`, and a container may lose its own. So a successor must match two of the three components, as decision
/// 0043 explains.
///
/// @param file the gateway's configuration file
/// @param address the address of the spool's listener, which tells apart the gateways of one folder that have the
///     same name; null if the operator has chosen the spool's place, or an earlier release has recorded the owner
public record SpoolOwner(
        String name, Path dataDir, Path file, @Nullable String address) {
    private static final String FLAGS = "--listen ";
    static final String FILE_NAME = "owner";
    private static final int FILE_BYTES_MAX = 64 << 10;

    /// Thrown when a spool belongs to another gateway.
    public static final class ForeignSpoolException extends IOException {
        private static final long serialVersionUID = 1;

        ForeignSpoolException(Path spool, String owner) {
            super("spool.dir: " + spool + " belongs to " + owner
                    + " (expected: a spool.dir that no other gateway uses)");
        }
    }

    /// Makes both paths absolute and normalizes them. Symbolic links in the path of `file` are not resolved, as an
    /// update may change where they lead.
    public SpoolOwner {
        dataDir = dataDir.toAbsolutePath().normalize();
        file = file.toAbsolutePath().normalize();
    }

    public SpoolOwner(String name, Path dataDir, Path file) {
        this(name, dataDir, file, null);
    }

    /// Returns the owner for a gateway that was started with flags. Its flag `--listen` stands for the file.
    public static SpoolOwner ofFlags(String name, Path dataDir, String listen) {
        return new SpoolOwner(name, dataDir, dataDir.resolveSibling(FLAGS + listen));
    }

    SpoolOwner withListenerAt(HostAndPort listener) {
        return new SpoolOwner(name, dataDir, file, listener.toString());
    }

    /// Whether this gateway was started with flags, or from an existing file other than `other`.
    boolean hasOtherFileThan(Path other) {
        return !isSame(file, other)
                && (Files.exists(file) || String.valueOf(file.getFileName()).startsWith(FLAGS));
    }

    boolean hasFile(Path other) {
        return isSame(file, other);
    }

    /// Checks that this gateway may use `spool`, as the successor of its recorded owner.
    ///
    /// @param inUse whether another process has the spool open
    /// @throws ForeignSpoolException if the spool belongs to another gateway
    void checkMayUse(Path spool, boolean inUse) throws ForeignSpoolException {
        var recorded = read(spool);
        if (recorded != null
                && (standsBeside(recorded) || !(inUse ? takesOverFrom(recorded, spool) : succeeds(recorded, spool)))) {
            throw new ForeignSpoolException(spool, recorded + (inUse ? ", which is running" : ""));
        }
        // Release 0.2.0 records no owner.
        if (recorded == null && inUse && !leadsTo(dataDir, spool)) {
            throw new ForeignSpoolException(spool, "a running gateway with another data_dir");
        }
    }

    /// Whether `other` has both another file and an address that can be bound beside this one, and so is a second
    /// gateway whatever its name.
    private boolean standsBeside(SpoolOwner other) {
        return address != null && other.address != null && !hasFile(other.file) && !overlap(address, other.address);
    }

    /// Whether two listeners could not have these addresses at the same time, however they are spelled.
    /// It may ask DNS.
    private static boolean overlap(String first, String second) {
        try {
            var one = HostAndPort.parse(first);
            var other = HostAndPort.parse(second);
            return one.equals(other)
                    || one.conflictsWith(other)
                    || (one.port() == other.port() && !Collections.disjoint(resolve(one), resolve(other)));
        } catch (UnknownHostException | IllegalArgumentException _) {
            return false;
        }
    }

    private static List<InetAddress> resolve(HostAndPort address) throws UnknownHostException {
        return List.of(InetAddress.getAllByName(address.host()));
    }

    /// Whether this gateway may take the spool over from `earlier`, which is still running. It needs the same name
    /// and a `dataDir` that leads to the spool. Two containers may have the same paths for different folders, so an
    /// equal `dataDir` is not enough.
    private boolean takesOverFrom(SpoolOwner earlier, Path spool) {
        return name.equals(earlier.name) && hasDataDirOf(earlier, spool) && leadsTo(dataDir, spool);
    }

    boolean succeeds(SpoolOwner earlier, Path spool) {
        boolean sameName = name.equals(earlier.name);
        boolean sameFile = isSame(file, earlier.file)
                || Objects.equals(file.getFileName(), earlier.file.getFileName()) && Files.notExists(earlier.file);
        return hasDataDirOf(earlier, spool) ? sameName || sameFile : sameName && sameFile;
    }

    /// Whether this gateway has the data folder of `earlier`. That is also true if the folder was moved, or was
    /// copied together with the spool.
    private boolean hasDataDirOf(SpoolOwner earlier, Path spool) {
        return isSame(dataDir, earlier.dataDir) || leadsTo(dataDir, spool) && !leadsTo(earlier.dataDir, spool);
    }

    /// Whether the spool lies in `dataDir`, or a gateway with that folder has used it.
    private static boolean leadsTo(Path dataDir, Path spool) {
        try {
            return SpoolFolder.findAll(dataDir).stream().anyMatch(found -> isSame(found.path(), spool));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    /// Reads the owner that is recorded in `spool`. Returns null if the file is missing or damaged, which must keep
    /// no gateway from its messages.
    static @Nullable SpoolOwner read(Path spool) {
        try {
            var text = StandardCharsets.UTF_8.decode(SpoolFiles.read(spool.resolve(FILE_NAME), 0, FILE_BYTES_MAX));
            var fields = new Properties();
            fields.load(new StringReader(text.toString()));
            var name = fields.getProperty("name");
            var dataDir = fields.getProperty("data_dir");
            var file = fields.getProperty("file");
            return name == null || dataDir == null || file == null
                    ? null
                    : new SpoolOwner(name, Path.of(dataDir), Path.of(file), fields.getProperty("address"));
        } catch (IOException | IllegalArgumentException _) {
            return null;
        }
    }

    static boolean isRecorded(Path spool) {
        return spool.resolve(FILE_NAME).toFile().length() > 0;
    }

    /// Writes this gateway to the spool's file `owner`, and returns whether the file names it now. A failure throws
    /// nothing, because a full disk must not stop the replay that frees it.
    boolean tryRecord(Path spool) {
        if (equals(read(spool))) {
            return true;
        }
        var fields = new Properties();
        fields.setProperty("name", name);
        fields.setProperty("data_dir", dataDir.toString());
        fields.setProperty("file", file.toString());
        if (address != null) {
            fields.setProperty("address", address);
        }
        try (var channel = SpoolFiles.openForWriting(spool.resolve(FILE_NAME))) {
            var text = new StringWriter();
            fields.store(text, null);
            var bytes = StandardCharsets.UTF_8.encode(text.toString());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(bytes.limit());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "gateway " + name + " of " + file + " with data_dir " + dataDir;
    }
}
