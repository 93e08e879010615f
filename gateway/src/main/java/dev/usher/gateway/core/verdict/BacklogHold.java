package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.BlockedReplay;
import org.jspecify.annotations.Nullable;

/// A reason in the configuration for which messages wait, with the command or edit that sends them on.
///
/// @param code the finding's code; null if it has none
/// @param sender a Device whose messages wait; null if none is known
record BacklogHold(@Nullable String code, @Nullable IpAddress sender, String cause, String nextStep) {
    private static final String SERVICE_MISSING = "service_missing";

    /// Returns what holds the messages of `pair`, or null if they only wait for their Directors. It is always null
    /// for requests, which are refused at once instead of waiting.
    static @Nullable BacklogHold of(PairFigures pair) {
        if (pair.unit() == TrafficUnit.REQUESTS) {
            return null;
        }
        var blocked = pair.pair().blocked();
        var cluster = pair.pair().cluster();
        var sender = pair.affected().delayed();
        if (blocked != null
                && !(blocked instanceof BlockedReplay.NoDirector down
                        && down.cluster().equals(cluster))) {
            return ofBlocked(blocked, pair);
        }
        if (cluster != null && pair.pair().disabled()) {
            var cause = "the cluster " + cluster + " is disabled, so messages of " + pair.listener() + " wait";
            return new BacklogHold(RejectionCause.CLUSTER_DISABLED.code(), sender, cause, enable(cluster));
        }
        var missing = pair.pair().missingService();
        if (missing == null) {
            return null;
        }
        var words = TroubleWords.ofMissingService(missing);
        return new BacklogHold(SERVICE_MISSING, sender, words.cause(pair, cluster, false), words.nextStep());
    }

    private static BacklogHold ofBlocked(BlockedReplay blocked, PairFigures pair) {
        var messages = "the spooled messages of " + blocked.device();
        var waitFor = messages + " at " + pair.listener() + " wait for the cluster ";
        var cause = switch (blocked) {
            case BlockedReplay.NoRoute _ -> "no route of " + pair.listener() + " takes " + messages;
            case BlockedReplay.ClusterMissing(var _, var cluster) -> waitFor + cluster + ", which does not exist";
            case BlockedReplay.ClusterDisabled(var _, var cluster) -> waitFor + cluster + ", which is disabled";
            case BlockedReplay.ServiceMissing(var _, var cluster, var service) ->
                waitFor + cluster + ", which lacks the service " + service;
            case BlockedReplay.TenantMissing(var _, var cluster, var service) ->
                waitFor + cluster + ", whose service " + service + " has no tenant for them";
            case BlockedReplay.NoDirector(var _, var cluster) -> waitFor + cluster + ", which has no Director left";
        };
        var nextStep = switch (blocked) {
            case BlockedReplay.NoRoute(var device) -> "Add a route for " + device + " to the listener, and reload.";
            case BlockedReplay.ClusterMissing(var _, var cluster) ->
                "Create a cluster named " + cluster + " with the Directors that should get them.";
            case BlockedReplay.ClusterDisabled(var _, var cluster) -> enable(cluster);
            case BlockedReplay.ServiceMissing(var _, var cluster, var service) ->
                "Add the service " + service + " with its port to each Director of " + cluster + ".";
            case BlockedReplay.TenantMissing(var device, var _, var service) ->
                "Register " + device + " as a Device with the attribute that the service needs, such as tenant, or"
                        + " lead it to a pool with a fixed tenant in services." + service + ".headers.set.";
            case BlockedReplay.NoDirector(var _, var cluster) ->
                "Bring a Director back; usher get directors --cluster " + cluster + " says why each is out.";
        };
        return new BacklogHold(null, blocked.device(), cause, nextStep);
    }

    private static String enable(ClusterName cluster) {
        return "If the cluster is in the gateway's file, remove enabled: false there, and reload. If it is in the"
                + " store, run usher enable cluster " + cluster + ".";
    }
}
