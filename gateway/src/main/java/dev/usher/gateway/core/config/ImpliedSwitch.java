package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// A section `restriction` or `tokens` that a gateway's file has without the key `enabled`. *Immutable.*
///
/// @param section the section's key below `access`
/// @param inForce whether the section has entries, and so applies
public record ImpliedSwitch(ClusterName cluster, String section, boolean inForce) {

    private static final String RESTRICTION = "restriction";

    /// Finds the switches that are left out in `source`, from which `cluster` was read.
    static List<ImpliedSwitch> in(ConfigSection source, ClusterSettings cluster) {
        var found = new ArrayList<ImpliedSwitch>();
        if (source.hasSection("access")) {
            source.revisit(
                    "access",
                    access -> Stream.of(RESTRICTION, "tokens")
                            .filter(section -> access.containsKey(section) && !hasSwitch(access, section))
                            .forEach(section -> found.add(
                                    new ImpliedSwitch(cluster.name(), section, isEnabled(cluster, section)))));
        }
        return found;
    }

    private static boolean hasSwitch(ConfigSection access, String section) {
        var written = new AtomicBoolean();
        if (access.hasSection(section)) {
            access.revisit(section, keys -> written.set(keys.hasValue("enabled")));
        }
        return written.get();
    }

    /// Returns the path of the missing key, as in `clusters[main].access.tokens.enabled`.
    public String key() {
        return "clusters[" + cluster + "]." + keyInCluster();
    }

    String keyInCluster() {
        return "access." + section + ".enabled";
    }

    /// Whether this section is empty, while its cluster in `running` has it in force.
    boolean opens(List<ClusterSettings> running) {
        return !inForce && running.stream().anyMatch(each -> each.name().equals(cluster) && isEnabled(each, section));
    }

    private static boolean isEnabled(ClusterSettings cluster, String section) {
        var access = cluster.access();
        return section.equals(RESTRICTION)
                ? access.restriction().enabled()
                : access.tokens().enabled();
    }
}
