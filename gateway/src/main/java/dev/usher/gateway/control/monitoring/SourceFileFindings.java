package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.verdict.Finding;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// Makes the finding about files of source addresses that are in force with a warning, such as for a row
/// that was taken for a comment, and so may not mean what the gateway has read. *Stateless.*
final class SourceFileFindings {

    private SourceFileFindings() {}

    /// Returns one finding for all files of source addresses that were read with warnings; empty if there are
    /// none. The finding names their clusters, and shows the first warning.
    static List<Finding> of(Collection<ClusterSettings> clusters) {
        var names = new LinkedHashSet<ClusterName>();
        var warnings = new LinkedHashSet<String>();
        for (var cluster : clusters) {
            var access = cluster.access();
            Stream.concat(Stream.ofNullable(access.restriction().sourcesFile()), Stream.ofNullable(access.denyFile()))
                    .flatMap(file -> file.notes().warnings().stream())
                    .forEach(warning -> {
                        names.add(cluster.name());
                        warnings.add(warning);
                    });
        }
        if (warnings.isEmpty()) {
            return List.of();
        }
        var others = warnings.size() > 1 ? " ... usher validate shows " + (warnings.size() - 1) + " more." : "";
        return List.of(Finding.note(
                Finding.State.UPKEEP,
                new Finding.Subject(null, List.copyOf(names), "list_ambiguous", null, null),
                new Finding.Words(
                        "the gateway may have misread an allow-list or deny list file",
                        "the wrong senders may be admitted or refused",
                        "Correct the file: " + warnings.getFirst() + others)));
    }
}
