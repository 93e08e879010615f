package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// A section `restriction` or `tokens` that a gateway's file has without the key `enabled`. Its entries put it
/// into force. *Immutable.*
///
/// @param section the section's key below `access`
public record ImpliedSwitch(ClusterName cluster, String section) {

    private static final String RESTRICTION = "restriction";

    /// Finds the switches that are left out in `source`, from which `cluster` was read.
    static List<ImpliedSwitch> in(ConfigSection source, ClusterSettings cluster) {
        var found = new ArrayList<ImpliedSwitch>();
        forEachWithoutSwitch(source, (_, section) -> found.add(new ImpliedSwitch(cluster.name(), section)));
        return found;
    }

    /// Adds a mistake for each section of `source` that has neither entries nor a switch. Removing the last token or
    /// source must not admit everybody, and a gateway that starts cannot know that the list had one.
    static void reportEmpty(ConfigSection source, ClusterSettings cluster) {
        forEachWithoutSwitch(source, (access, section) -> {
            if (!isEnabled(cluster, section) && !access.hasMistakesIn(section)) {
                access.revisit(
                        section,
                        keys -> keys.addMistake(
                                "enabled",
                                "missing, and the list is empty"
                                        + " (expected: true to refuse everybody, or false to admit everybody)"));
            }
        });
    }

    private static void forEachWithoutSwitch(ConfigSection source, BiConsumer<ConfigSection, String> action) {
        if (source.hasSection("access")) {
            source.revisit(
                    "access",
                    access -> Stream.of(RESTRICTION, "tokens")
                            .filter(section -> access.containsKey(section) && !hasSwitch(access, section))
                            .forEach(section -> action.accept(access, section)));
        }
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
        return "clusters[" + cluster + "].access." + section + ".enabled";
    }

    private static boolean isEnabled(ClusterSettings cluster, String section) {
        var access = cluster.access();
        return section.equals(RESTRICTION)
                ? access.restriction().enabled()
                : access.tokens().enabled();
    }
}
