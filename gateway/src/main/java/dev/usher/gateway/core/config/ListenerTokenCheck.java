package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;

/// Reports token settings of a listener and the clusters behind it that cannot work.
record ListenerTokenCheck(ConfigSection section, ListenerSettings listener) {

    void report(Map<ClusterName, ClusterSettings> clusters, boolean hasStore) {
        checkClusterOfToken();
        var names = new LinkedHashSet<>(listener.withRoutesFor(clusters.keySet()).routes().stream()
                .map(RoutingRule::cluster)
                .toList());
        names.stream().map(clusters::get).filter(Objects::nonNull).forEach(this::check);
        OtlpServiceCheck.problems(listener, clusters.values(), hasStore)
                .forEach(text -> section.addMistake(writtenKey("routes"), text));
    }

    /// Returns the key as the listener's section spells it: `target` in place of `routes` if a single route is
    /// written that way, and otherwise `key`.
    String writtenKey(String key) {
        return key.equals("routes") && section.count(key) == 0 ? "target" : key;
    }

    /// Adds a mistake if a TCP or UDP listener has a route with `cluster_of: token`, but its senders need not
    /// send a token. A TCP connection is routed before its data is read, so the gateway has to know that a
    /// token comes first.
    private void checkClusterOfToken() {
        if (!RoutingRule.matchTokens(listener.routes()) || listener.protocol() instanceof HttpListenerSettings) {
            return;
        }
        boolean readsToken = switch (listener.tokenRequirement()) {
            case REQUIRED, FIRST_LINE -> true;
            case NOT_REQUIRED, CLIENT_CERTIFICATE -> false;
            case AS_CLUSTER ->
                listener.protocol().carriesTokens()
                        && listener.routes().stream().allMatch(route -> route.clusterOf() == ClusterOf.TOKEN);
        };
        if (!readsToken) {
            section.addMistake(
                    writtenKey("routes"),
                    "cluster_of: token, but its senders need not send one (expected: cluster_of: device,"
                            + " or on TCP token: required or first_line)");
        }
    }

    private void check(ClusterSettings cluster) {
        if (listener.cannotMeetClusterTokens() && cluster.access().tokens().enabled()) {
            section.addMistake(
                    "token",
                    "cluster " + cluster.name() + " requires tokens, which the Devices of this listener cannot send"
                            + " (expected: not_required; the cluster's allow-list still applies)");
        }
    }
}
