package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordEncoder.Flattened;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The map of who sends through which listener to which cluster and Directors, as the API shows it. Listeners
/// and clusters are ranked, and those beyond a limit are folded into one node of each kind, so the map's size
/// does not depend on the size of the installation. *Immutable.*
///
/// @param gatewaysWithoutLinks always empty; the console of 0.7.0, which may share an address with this gateway, fails
///     without it
public record TrafficMap(
        List<Listener> listeners,
        Rest otherListeners,
        List<Cluster> clusters,
        Rest otherClusters,
        List<Link> links,
        List<String> gatewaysWithoutLinks,
        @Flattened EstateOverviews.Coverage coverage) {

    /// Says which gateways a map covers, and which listeners and clusters it shows.
    ///
    /// @param gateway the name of the only gateway to cover; null for all gateways
    /// @param limit how many listeners, and how many clusters, are shown at most; the others are folded
    /// @param withIdle whether idle listeners are shown too; those that need attention can be shown in any case
    /// @param shownListeners the names of the listeners on an earlier map, whose order is kept where possible
    /// @param shownClusters the names of the clusters on an earlier map, whose order is kept where possible
    public record Query(
            @Nullable String gateway,
            int limit,
            boolean withIdle,
            List<String> shownListeners,
            List<String> shownClusters) {}

    /// The clusters, Directors and Devices that the answering gateway knows, which the map needs besides the
    /// traffic.
    ///
    /// @param devices the names of the registered Devices by their addresses; null if the caller may see no
    ///     senders
    public record Inventory(
            Map<ClusterName, KnownCluster> clusters,
            @Nullable Map<String, String> devices) {}

    public record KnownCluster(State state, List<Director> directors) {}

    /// The condition of a cluster or Director as the map shows it, with its state and severity as text.
    public record State(
            String state, String severity, @Nullable String reason) {}

    public record Director(DirectorName name, @Flattened State state) {}

    /// One listener on the map, with its figures summed over the gateways.
    ///
    /// @param senders the number of addresses that have sent in the last minute; an address that uses two
    ///     gateways counts twice
    /// @param senderKind `devices` or `agents`; null if no gateway has stored a [MapPart] with the listener
    record Listener(
            ListenerName name,
            String severity,
            long senders,
            @Nullable String senderKind,
            MapRate perSecond,
            List<Branch> branches) {}

    /// One cluster on the map, with its figures summed over the gateways.
    ///
    /// @param directors the first few of the cluster's Directors, with those in trouble at the front
    /// @param directorStates how many of all its Directors have each state, the worst state first
    record Cluster(
            ClusterName name,
            @Flattened State state,
            MapRate delivered,
            List<Branch> branches,
            List<Director> directors,
            Map<String, Long> directorStates) {}

    /// The summary of the listeners, or of the clusters, that the map does not show one by one.
    ///
    /// @param names the first few of their names in alphabetical order
    /// @param perSecond what comes in at those listeners, or what is delivered to those clusters
    record Rest(int count, long idle, long inTrouble, List<String> names, MapRate perSecond) {}

    /// The traffic from a listener to a cluster on the map, by a route, to a fallback, or as copies.
    ///
    /// @param listener the listener; null for all listeners that are not shown one by one
    /// @param cluster the cluster; null for all clusters that are not shown one by one
    /// @param standsInFor the first few clusters for which a fallback takes traffic now
    record Link(
            String kind,
            @Nullable ListenerName listener,
            @Nullable ClusterName cluster,
            MapRate perSecond,
            List<ClusterName> standsInFor) {}

    /// The traffic at a listener or cluster of the map that is lost, refused, waiting, spooled or slowed.
    ///
    /// @param severity the severity of the worst finding about this traffic; `active` if no such finding needs
    ///     attention, as for a port scan
    /// @param listener the listener whose traffic it is; null if it comes from several listeners
    /// @param moreSenders whether other senders are affected than those in `senders`
    record Branch(
            String kind,
            String severity,
            @Nullable ListenerName listener,
            String unit,
            double perSecond,
            long amount,
            long bytes,
            List<Sender> senders,
            boolean moreSenders) {}

    record Sender(String address, @Nullable String device) {}

    /// Builds the map that `query` asks for from the gateways' overviews.
    ///
    /// @param estate the overviews, as [EstateOverviews#withMap] reads them
    public static TrafficMap of(EstateOverviews estate, Inventory inventory, Query query) {
        return new MapFolding(new MapSum(estate, inventory, query.gateway), query).map(estate.coverage());
    }
}
