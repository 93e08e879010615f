package dev.usher.gateway.app.cli.spool;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.gateway.app.setup.SpoolFlags;
import dev.usher.gateway.core.config.ConfigurationParts;
import dev.usher.gateway.data.delivery.spool.SpoolFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/// A spool on this machine that was found through the argument `FILE` of `usher spool`. *Immutable.*
///
/// @param sizeBytes the spool's size limit; 0 if no configuration gives one
/// @param orphaned whether a configuration shows that the spool's listener is gone
record LocalSpool(SpoolFolder folder, long sizeBytes, boolean orphaned) {
    private static final String CHOICES =
            "gateway's configuration, or the folder of its --spool, which is data by default";

    static final String FILE_DESCRIPTION = "The " + CHOICES + ".";

    static List<LocalSpool> findAll(Path fileOrFolder) throws IOException {
        if (!Files.isDirectory(fileOrFolder)) {
            return configuredIn(fileOrFolder);
        }
        var found = foldersIn(fileOrFolder.toAbsolutePath().normalize());
        // A gateway that stops deletes its empty spool, and leaves its lock in the folder of `--spool`.
        if (found.isEmpty() && Files.notExists(fileOrFolder.resolve(SpoolFlags.LOCK))) {
            throw new ConfigException(
                    fileOrFolder.toString(), "", "a folder without a gateway's spools (expected: the " + CHOICES + ")");
        }
        return found.stream().map(each -> new LocalSpool(each, 0, false)).toList();
    }

    /// Returns the spools of the listeners in the configuration `file`, and the non-empty spools in its
    /// `data_dir` whose listener is gone.
    private static List<LocalSpool> configuredIn(Path file) throws IOException {
        var dataDir = ConfigurationParts.gateway(file, "data_dir").dataDir();
        var spools = new LinkedHashMap<SpoolFolder, LocalSpool>();
        for (var listener : ConfigurationParts.spools(file)) {
            var settings = listener.settings();
            if (settings != null) {
                var named = SpoolFolder.of(dataDir, listener);
                var folder = settings.dir() == null ? named.ofGatewayWith(file) : named;
                spools.put(folder, new LocalSpool(folder, settings.sizeBytes(), false));
            }
        }
        for (var folder : SpoolFolder.findAll(dataDir)) {
            if (!spools.containsKey(folder)
                    && !folder.isUsedByOtherThan(file)
                    && folder.status(true).bytes() > 0) {
                spools.put(folder, new LocalSpool(folder, 0, true));
            }
        }
        return List.copyOf(spools.values());
    }

    /// Returns the spools in the folder `given`, which may be a `data_dir` or lie up to two levels below one.
    /// `--spool` names the `data_dir`, but the status and the log show the folder two levels below it.
    private static List<SpoolFolder> foldersIn(Path given) throws IOException {
        var found = SpoolFolder.findAll(given);
        for (var dataDir : List.of(given.resolve(".."), given.resolve("../.."))) {
            if (found.isEmpty()) {
                found = SpoolFolder.findAll(dataDir).stream()
                        .filter(each -> each.path().startsWith(given))
                        .toList();
            }
        }
        return found;
    }
}
