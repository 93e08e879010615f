package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import java.util.List;
import java.util.function.Consumer;

/// Warns of what a listener and a cluster behind it make dangerous or useless together.
record ListenerWarnings(ListenerSettings listener, ClusterSettings cluster, Consumer<ClusterWarning> warnings) {

    private static final String TOKENS = "access.tokens.enabled";

    void find(boolean hasTokens, boolean lacksTokens) {
        if (RoutingRule.servicesOf(listener.routes()).stream()
                .noneMatch(target -> target.cluster().equals(cluster.name()))) {
            return;
        }
        var services = cluster.serviceNames();
        for (var route : listener.routes()) {
            // A cluster without tokens gets no requests by a route with `cluster_of: token`.
            if (route.reaches(cluster.name(), services) && (hasTokens || route.clusterOf() != ClusterOf.TOKEN)) {
                checkTokens(listener.tokenRequirementAt(route), hasTokens, lacksTokens);
            }
        }
        TcpTenantCheck.warnings(listener, List.of(cluster)).forEach(text -> warn("services", "protocol", text));
    }

    private void checkTokens(TokenRequirement requirement, boolean hasTokens, boolean lacksTokens) {
        boolean enabled = cluster.access().tokens().enabled();
        if (requirement == TokenRequirement.CLIENT_CERTIFICATE || listener.cannotMeetClusterTokens()) {
            return;
        }
        if (requirement == TokenRequirement.NOT_REQUIRED) {
            // Devices cannot send tokens, so the allow-list is their only possible guard.
            if (enabled
                    && (listener.protocol() instanceof HttpListenerSettings
                            || !cluster.access().restriction().enabled())) {
                warn(
                        TOKENS,
                        "token",
                        "not_required lets requests without a token use cluster " + cluster.name()
                                + ", which requires one");
            }
            return;
        }
        boolean alwaysRequired = requirement != TokenRequirement.AS_CLUSTER;
        if (alwaysRequired && lacksTokens) {
            warn(
                    TOKENS,
                    "token",
                    "required, but cluster " + cluster.name() + " has no token: every request is rejected");
        }
        // Creating a stored token leaves its cluster's switch alone, as no sender can have that token yet.
        if (!alwaysRequired
                && !enabled
                && hasTokens
                && cluster.access().tokens().isEmpty()) {
            warn(
                    TOKENS,
                    "token",
                    "requests to cluster " + cluster.name() + " need no token, although the cluster has tokens: its"
                            + " access.tokens.enabled is false");
        }
        if ((enabled || alwaysRequired)
                && listener.tls() == null
                && !listener.address().isLoopback()) {
            warn(TOKENS, "address", "without tls, the tokens for cluster " + cluster.name() + " are sent unencrypted");
        }
    }

    private void warn(String clusterPath, String listenerKey, String problem) {
        var key = new ClusterWarning.ListenerKey(listener.name(), listenerKey);
        warnings.accept(new ClusterWarning(ClusterWarning.Kind.DOUBTFUL, clusterPath, key, problem));
    }
}
