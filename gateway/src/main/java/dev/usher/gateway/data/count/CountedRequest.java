package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.ExportCounts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StrayResources;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a [RequestCounter] reads of an HTTP exchange. *Confined to one event loop.*
public interface CountedRequest {
    IpAddress source();

    @Nullable
    Token token();

    @Nullable
    RoutedExchange routed();

    /// Returns the cluster that would have got the request if the cluster were not disabled or missing. Null if
    /// the request was not rejected for that reason.
    @Nullable
    ClusterName unavailableCluster();

    /// Returns the route and token with which the request has passed its cluster's allow-list and token check,
    /// even if it was then rejected, as for the size of its body. Null if it has not passed them.
    @Nullable
    AuthenticatedExchange admission();

    /// Returns the counters of the cluster in which the request is counted. Null until the search for a
    /// Director has begun, and always for a part of an OTLP export or an export of syslog messages.
    @Nullable
    ClusterCounts clusterCounts();

    @Nullable
    DirectorRuntimeState director();

    ExchangeOutcome outcome();

    ExchangeOutcome.Fate fate();

    boolean hasFailed();

    boolean isCompleted();

    boolean announcesData();

    /// Whether the request was not delivered and looks like another load balancer's health check, so that no
    /// data was refused or lost with it.
    boolean isFailedHealthCheck();

    boolean isUploadCut();

    boolean hasAuthorization();

    /// Whether the request is an upload that the Director has answered with a 401 for NTLM or the like, so that
    /// its sender may repeat it with credentials.
    boolean isChallenged();

    @Nullable
    RejectionCause cause();

    int status();

    /// Returns the status with which the Director has answered: the name of a gRPC error, or else the number of the
    /// HTTP status.
    String directorStatus();

    /// Returns the hash of the channel of Splunk's HTTP Event Collector that the request names; 0 if it names none.
    long hecChannel();

    @Nullable
    Integer grpcStatus();

    @Nullable
    String quote();

    @Nullable
    ExportCounts exportCounts();

    /// Returns the stray resources of a relay's export, which has none until its final answer. Null unless the
    /// export was split by tenant, so that its parts count for the tenants in its place.
    @Nullable
    StrayResources strayResources();

    /// Returns up to two of the tenants whose parts of a relay's export were not delivered in full.
    Set<String> failedTenants();

    long bytesIn();

    long bytesOut();

    long takeNewBytes(long total);

    int retries();

    long startedNanos();

    long totalNanos();
}
