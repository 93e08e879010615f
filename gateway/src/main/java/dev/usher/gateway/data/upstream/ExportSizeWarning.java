package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.config.cluster.TraceSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.data.relay.exportsplit.SplitLimits;
import dev.usher.gateway.data.shared.BufferMemoryMonitor;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Logs a warning for each cluster whose `traces.export_size` is more than this gateway's memory can split. A
/// warning is not repeated while it stays the same. *Thread-safe.*
public final class ExportSizeWarning {

    private static final System.Logger LOG = System.getLogger(ExportSizeWarning.class.getName());

    private final long memoryBytes;
    private Set<String> warned = Set.of();

    public ExportSizeWarning(BufferMemoryMonitor memory) {
        this.memoryBytes = memory.exports.bytesMax();
    }

    public synchronized void apply(ConfigurationSnapshot snapshot) {
        var warnings = snapshot.clusters().values().stream()
                .filter(cluster -> cluster.balancing().splitsExports())
                .flatMap(cluster -> cluster.directors().stream()
                        .flatMap(director -> director.services().keySet().stream())
                        .map(cluster::traces)
                        .distinct()
                        .flatMap(settings -> warning(cluster.name(), settings)))
                .collect(Collectors.toSet());
        warnings.stream()
                .filter(each -> !warned.contains(each))
                .forEach(each -> LOG.log(System.Logger.Level.WARNING, each));
        warned = warnings;
    }

    private Stream<String> warning(ClusterName cluster, TraceSettings settings) {
        // A sixteenth of the memory is left for the export's index, which needs less than that for
        // ordinary spans.
        long largest = memoryBytes / 16 * 15 / SplitLimits.memoryFor(1, settings.gzipsParts(false));
        return settings.exportBytesMax() >> 20 <= largest >> 20
                ? Stream.empty()
                : Stream.of(
                        "cluster %s: traces.export_size: %dMiB (expected: at most %dMiB, or more memory); larger exports can get 413"
                                .formatted(cluster, settings.exportBytesMax() >> 20, largest >> 20));
    }
}
