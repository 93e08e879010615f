package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.membership.protocol.DirectorQuorum;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and checks the keys of a cluster with sidecars.
record SidecarClusterKeys(boolean managed) implements ClusterTypeKeys {

    @Override
    public Coordination coordination(int port, ClusterTls tls, boolean plaintextAccepted) {
        return new SidecarCoordination(managed, port, tls, plaintextAccepted);
    }

    @Override
    public @Nullable String sizeProblem(int count, boolean discovers) {
        if (DirectorQuorum.isValidSize(count)) {
            return null;
        }
        var advice = "; type: pool takes any number up to " + PoolKeys.SIZE_MAX + ", without sidecars";
        return "(expected: " + DirectorQuorum.EXPECTED_SIZE + ")" + (PoolKeys.isValidSize(count) ? advice : "");
    }

    @Override
    public @Nullable String revisionProblem() {
        return managed ? "(expected: none with type: managed, whose revisions the gateway counts)" : null;
    }

    @Override
    public void rejectOtherKeys(ConfigSection cluster, ClusterTls tls) {
        if (cluster.hasValue("discover")) {
            cluster.addMistake("discover", "given (expected: none without type: pool)");
        }
    }

    @Override
    public List<DirectorSettings> readDirectors(
            Values cluster, ClusterName name, Function<ConfigSection, DirectorSettings> reader) {
        return cluster.source().list("directors", reader);
    }

    @Override
    public void checkDirector(Values director, Coordination coordination) {
        var host = director.find(DirectorSettings.ADDRESS);
        if (host == null) {
            return;
        }
        var registry = ConfigUniquenessChecker.of(director);
        var scope = "coordination address, as a sidecar without tls takes its port and the one after it";
        for (var address : coordination.addressesTaken(host, director.get(DirectorSettings.PORT))) {
            if (!registry.checkUnique(director.source(), director.has("port") ? "port" : "address", scope, address)) {
                break;
            }
        }
        if (!coordination.allows(host)) {
            director.mistake(
                    "address",
                    host + " (expected: a loopback address, as coordination has no TLS; or tls, or plaintext: accepted"
                            + " in the cluster)");
        }
    }

    @Override
    public ClusterPolicies completePolicies(
            Values cluster, ClusterName name, ClusterPolicies given, List<ServiceName> services) {
        return given;
    }
}
