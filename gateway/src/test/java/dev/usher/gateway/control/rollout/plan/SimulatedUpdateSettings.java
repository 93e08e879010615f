package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.config.cluster.RollingUpdateSettings;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// The `update` settings in the files of the simulation's two gateways. They name their version before the operator's
/// rollout, and afterwards only their other keys are edited. *Confined to the simulation's thread.*
final class SimulatedUpdateSettings {
    private static final List<List<RollingUpdateSettings>> VARIANTS_BY_VERSION = Stream.of(
                    RolloutSimulation.OLD, RolloutSimulation.NEW)
            .map(SimulatedUpdateSettings::variants)
            .toList();

    /// How a gateway's settings get into the store; the real one is [ClusterUpdateRecord#withSettingsOf].
    interface Rule {
        ClusterUpdateRecord note(ClusterUpdateRecord state, String gateway, RollingUpdateSettings update, long now);
    }

    private final Random random;
    private final Rule rule;
    private final int[] versions;
    private final int[] variants = new int[2];
    private final String[] names = RolloutSimulation.GATEWAYS.toArray(String[]::new);

    SimulatedUpdateSettings(Random random, Rule rule) {
        this.random = random;
        this.rule = rule;
        // Where the two differ, the first file is outdated.
        this.versions = new int[] {random.nextInt(2), random.nextInt(2)};
    }

    private static List<RollingUpdateSettings> variants(String version) {
        return Stream.of(
                        "'method': 'immediate'",
                        "'method': 'immediate', 'health_timeout': '21s'",
                        "'method': 'schedule', 'interval': '30s'",
                        "'method': 'schedule', 'cron': '*/30 * * * * *'")
                .map(keys -> ScriptedRollout.settings(keys + ", 'version': '" + version + "'"))
                .toList();
    }

    RollingUpdateSettings of(int gateway) {
        return VARIANTS_BY_VERSION.get(versions[gateway]).get(variants[gateway]);
    }

    ClusterUpdateRecord note(ClusterUpdateRecord state, int gateway, long now) {
        return rule.note(state, names[gateway], of(gateway), now);
    }

    /// Edits a file, copies the newer one over it, or starts its gateway under a new name, as a pod gets one.
    void change(long now) {
        int gateway = random.nextInt(2);
        switch (random.nextInt(8)) {
            case 0 -> versions[gateway] = versions[1];
            case 1 -> names[gateway] = "pod-" + now;
            default ->
                variants[gateway] =
                        random.nextInt(VARIANTS_BY_VERSION.getFirst().size());
        }
    }
}
