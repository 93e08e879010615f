package dev.usher.gateway.core.config;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;

/// Reports token settings of a listener and the clusters behind it that cannot work, and warns of dangerous ones.
record ListenerTokenCheck(ConfigSection section, ListenerSettings listener) {

    void report(Map<ClusterName, ClusterSettings> clusters) {
        var names = new LinkedHashSet<>(
                listener.routes().stream().map(RoutingRule::cluster).toList());
        names.stream().map(clusters::get).filter(Objects::nonNull).forEach(this::check);
        TcpTenantCheck.warnings(listener, clusters.values()).forEach(text -> section.addWarning("protocol", text));
        var key = section.count("routes") > 0 ? "routes" : "target";
        OtlpServiceCheck.problems(listener, clusters.values()).forEach(text -> section.addMistake(key, text));
        OpenRouteCheck.warnings(listener, clusters.values()).forEach(text -> section.addWarning(key, text));
    }

    private void check(ClusterSettings cluster) {
        var tokens = cluster.access().tokens();
        if (listener.tokenRequirement() == TokenRequirement.CLIENT_CERTIFICATE) {
            return;
        }
        if (listener.cannotMeetClusterTokens()) {
            if (tokens.enabled()) {
                section.addMistake(
                        "token",
                        "cluster " + cluster.name() + " requires tokens, which the Devices of this listener cannot send"
                                + " (expected: not_required; the cluster's allow-list still applies)");
            }
            return;
        }
        if (listener.tokenRequirement() == TokenRequirement.NOT_REQUIRED) {
            if (tokens.enabled()) {
                section.addWarning(
                        "token",
                        "not_required lets requests without a token use cluster " + cluster.name()
                                + ", which requires one");
            }
            return;
        }
        boolean alwaysRequired = listener.tokenRequirement() != TokenRequirement.AS_CLUSTER;
        if (alwaysRequired && tokens.isEmpty()) {
            section.addWarning(
                    "token", "required, but cluster " + cluster.name() + " has no token: every request is rejected");
        }
        if (listener.tokenRequirement() == TokenRequirement.AS_CLUSTER && !tokens.enabled() && !tokens.isEmpty()) {
            section.addWarning(
                    "token",
                    "requests to cluster " + cluster.name() + " need no token, although it has some: its"
                            + " access.tokens.enabled is false");
        }
        var tokensRequired = tokens.enabled() || alwaysRequired;
        if (tokensRequired && listener.tls() == null && !listener.address().isLoopback()) {
            section.addWarning(
                    "address", "without tls, the tokens for cluster " + cluster.name() + " are sent unencrypted");
        }
    }
}
