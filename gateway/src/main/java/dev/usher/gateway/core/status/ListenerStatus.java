package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One listener of a gateway, as operators see it. Counts are since the start of the process. *Immutable.*
///
/// @param address its configured host, and its port
/// @param routes the first ones, in their order
/// @param routeCount of all routes
/// @param writtenRoutes the first ones, up to one that matches everything
/// @param connections open ones; for UDP, sessions
/// @param requests that have ended; null unless its protocol is HTTP
/// @param messages syslog messages or datagrams that it received, as in its ledger; null if it does not tell messages
/// apart
/// @param ledger null if `messages` is
/// @param copies for each `copy_to` that has had traffic
/// @param refusals by the code of their cause, the most frequent first
public record ListenerStatus(
        ListenerName name,
        String protocol,
        String address,
        List<Route> routes,
        int routeCount,
        List<WrittenRoute> writtenRoutes,
        List<Certificate> certificates,
        long connections,
        @Nullable Long requests,
        @Nullable Long messages,
        @Nullable LedgerBalance ledger,
        List<Copies> copies,
        Map<String, Long> refusals) {

    /// @param match its conditions for people, as in `path_prefix: /v1/`; empty if it matches everything
    /// @param tokenWaived whether it says `token: not_required`
    public record Route(
            List<String> match,
            Target target,
            @Nullable Target fallback,
            @Nullable Target copyTo,
            boolean tokenWaived) {}

    /// What a sender needs to take a route of the file. With `cluster_of` it also holds for clusters to come.
    ///
    /// @param cluster null with `clusterOf`
    /// @param host the name or pattern that it matches; null for any
    /// @param examplePath of a POST request that it matches; null if there is none
    /// @param conditions for people: those on headers, sources and Devices
    /// @param token as the setting of a listener
    public record WrittenRoute(
            @Nullable ClusterName cluster,
            @Nullable String clusterOf,
            ServiceName service,
            @Nullable String host,
            @Nullable String examplePath,
            List<String> conditions,
            String token) {}

    /// `offered = copied + waiting + dropped`; `refused` and `possiblyLost` are parts of `copied`.
    public record Copies(
            ClusterName cluster,
            ServiceName service,
            long offered,
            long copied,
            long waiting,
            long dropped,
            long refused,
            long possiblyLost) {}

    /// @param clusterExists at this gateway
    public record Target(ClusterName cluster, ServiceName service, boolean clusterExists) {}

    /// @param names the host names that it is valid for
    /// @param expiring whether its end is near, or past
    public record Certificate(String file, List<String> names, Instant notAfter, boolean expiring, boolean expired) {}
}
