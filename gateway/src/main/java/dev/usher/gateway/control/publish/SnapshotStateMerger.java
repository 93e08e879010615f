package dev.usher.gateway.control.publish;

import dev.usher.gateway.control.cluster.DirectorWithCurrentState;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the next snapshot and reuses every object of the last one that is equal, down to token indexes
/// and allow-lists. So the data plane finds changes by comparing references, and the start of a drain does
/// not replace an index of 100,000 tokens.
final class SnapshotStateMerger {

    private SnapshotStateMerger() {}

    /// Combines `config` with the Directors' current states; returns `last` if nothing changed.
    static ConfigurationSnapshot build(
            ConfigurationSnapshot last,
            ConfigurationSnapshot config,
            Map<ClusterName, Map<DirectorName, DirectorWithCurrentState>> directorViews,
            @Nullable LeavingDirectors leaving) {
        var listeners = new HashMap<ListenerName, ListenerPolicy>();
        config.listeners().forEach((name, listener) -> listeners.put(name, listener(last.listener(name), listener)));
        var clusters = new HashMap<ClusterName, Cluster>();
        config.clusters()
                .forEach((name, cluster) -> clusters.put(
                        name,
                        cluster(last.cluster(name), cluster, directorViews.getOrDefault(name, Map.of()), leaving)));
        boolean unchanged = sameObjects(last.listeners(), listeners)
                && sameObjects(last.clusters(), clusters)
                && last.complete() == config.complete()
                && last.deviceNames().equals(config.deviceNames())
                && last.version() > 0;
        return unchanged
                ? last
                : new ConfigurationSnapshot(
                        last.version() + 1, listeners, clusters, config.complete(), config.deviceNames());
    }

    /// Whether both maps have the same keys with identical objects as values. Equal objects have been reused, so
    /// comparing references suffices.
    @SuppressWarnings("ReferenceEquality")
    private static <K, V> boolean sameObjects(Map<K, V> before, Map<K, V> after) {
        return before.size() == after.size()
                && after.entrySet().stream().allMatch(entry -> before.get(entry.getKey()) == entry.getValue());
    }

    private static ListenerPolicy listener(@Nullable ListenerPolicy before, ListenerPolicy declared) {
        if (before == null) {
            return declared;
        }
        var next = new ListenerPolicy(
                declared.name(),
                declared.table().reusing(before.table()),
                reuse(before.connectionAllowList(), declared.connectionAllowList()),
                reuse(before.connectionDenyLists(), declared.connectionDenyLists()),
                reuseAllowList(before.trustedProxies(), declared.trustedProxies()),
                declared.tokenRequirement(),
                declared.deviceClusters(),
                declared.syslogProtocol(),
                declared.keepsMessages(),
                declared.senderAttributes());
        return next.equals(before) ? before : next;
    }

    private static Cluster cluster(
            @Nullable Cluster before,
            Cluster declared,
            Map<DirectorName, DirectorWithCurrentState> directorViews,
            @Nullable LeavingDirectors leaving) {
        var directors = new ArrayList<Director>(declared.directors().size());
        for (var director : declared.directors()) {
            var now = withCurrentState(director, directorViews.get(director.name()));
            var old = before == null ? null : before.director(director.name());
            directors.add(old != null && now.equals(old) ? old : now);
        }
        var next = new Cluster(
                declared.name(),
                declared.enabled(),
                before == null || leaving == null ? directors : leaving.addTo(before, directors),
                reuse(before == null ? null : before.allowList(), declared.allowList()),
                reuse(before == null ? null : before.denyList(), declared.denyList()),
                declared.tokensRequired(),
                reuse(before == null ? null : before.tokens(), declared.tokens()),
                before != null && before.issuers().equals(declared.issuers()) ? before.issuers() : declared.issuers(),
                declared.policies(),
                declared.services());
        return before != null && next.equals(before) ? before : next;
    }

    private static Director withCurrentState(Director director, @Nullable DirectorWithCurrentState view) {
        if (view == null) {
            return director;
        }
        var entry = view.rosterEntry();
        if (view.eligibility() == Eligibility.WITHDRAWN_BY_SIDECAR
                && entry != null
                && entry.state() == DirectorRosterEntry.State.UNHEALTHY) {
            return director.asReportedUnhealthy();
        }
        var drain = view.drain();
        return view.eligibility() == Eligibility.DRAINING && drain != null
                ? director.withEligibility(Eligibility.DRAINING, drain.untilNanos())
                : director.withEligibility(view.eligibility());
    }

    private static @Nullable IpAllowList reuse(@Nullable IpAllowList before, @Nullable IpAllowList declared) {
        return declared == null ? null : reuseAllowList(before, declared);
    }

    private static List<IpAllowList> reuse(List<IpAllowList> before, List<IpAllowList> declared) {
        return IntStream.range(0, declared.size())
                .mapToObj(i -> reuseAllowList(i < before.size() ? before.get(i) : null, declared.get(i)))
                .toList();
    }

    private static IpAllowList reuseAllowList(@Nullable IpAllowList before, IpAllowList declared) {
        return before != null && (before == declared || before.hasSameEntriesAs(declared)) ? before : declared;
    }

    private static TokenDigestIndex reuse(@Nullable TokenDigestIndex before, TokenDigestIndex declared) {
        return before != null && (before == declared || before.hasSameTokensAs(declared)) ? before : declared;
    }
}
