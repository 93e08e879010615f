package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What the `type` of a cluster decides about its other keys. *Immutable.*
public sealed interface ClusterTypeKeys permits PoolKeys, SidecarClusterKeys {

    static ClusterTypeKeys of(ManagementMode type) {
        return switch (type) {
            case MANAGED -> new SidecarClusterKeys(true);
            case SELF_MANAGED -> new SidecarClusterKeys(false);
            case POOL -> new PoolKeys();
        };
    }

    /// The coordination that these values of keys or columns stand for.
    Coordination coordination(int port, ClusterTls tls, boolean plaintextAccepted);

    /// What is expected in place of `count` Directors; null if the cluster can have them.
    @Nullable
    String sizeProblem(int count, boolean discovers);

    /// What is expected in place of a `revision` in a file; null if the cluster can have one.
    @Nullable
    String revisionProblem();

    /// Adds a mistake for each key that only another type has.
    void rejectOtherKeys(ConfigSection cluster, ClusterTls tls);

    /// Reads the `directors` of a file; `reader` reads one that is written as a section.
    List<DirectorSettings> readDirectors(
            Values cluster, ClusterName name, Function<ConfigSection, DirectorSettings> reader);

    /// Checks the coordination address of a Director in a file.
    void checkDirector(Values director, Coordination coordination);

    /// The policies of a file, with what its Directors and their `services` imply.
    ClusterPolicies completePolicies(
            Values cluster, ClusterName name, ClusterPolicies given, List<ServiceName> services);
}
