package dev.usher.gateway.control.api.resource.guidance;

import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.change.FieldChange;
import dev.usher.gateway.control.cluster.DirectorInventory;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.report.OverviewSum;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds the field `guidance` to each finding of an overview. The gateway that answers the request does this for
/// the findings of all gateways, so the guidance is never stored. *Thread-safe.*
public final class FindingGuide {
    private final InventoryReader reader;
    private final @Nullable RecentChanges changes;

    private record Guided(@Flattened JsonObject overview) {}

    public FindingGuide(InventoryReader reader) {
        var stored = reader.dependencies().storeDependencies();
        this.reader = reader;
        this.changes = stored == null ? null : new RecentChanges(stored.store());
    }

    /// Returns the overview with the field `guidance` added to each finding. The guidance offers only actions
    /// that `user` may take. Blocks while the store is read.
    public Record addTo(OverviewSum overview, ApiUser user) {
        var json = RecordEncoder.encode(overview);
        var sources = new GuidanceSources(reader, changes, user);
        for (var each : json.getJsonArray("findings")) {
            var finding = (JsonObject) each;
            finding.put("guidance", RecordEncoder.encode(guidance(ShownFinding.of(finding), sources)));
        }
        return new Guided(json);
    }

    private static Guidance guidance(ShownFinding finding, GuidanceSources sources) {
        var plain = Guidance.of(finding);
        var sender = finding.sender();
        if (sender != null && finding.code().equals(RejectionCause.ACL_DENIED.code())) {
            return new ListGuidance(sources, finding, sender).addTo(plain);
        }
        var named = sender == null ? plain : plain.saying("One of the senders is " + sources.nameOf(sender) + ".");
        return sources.cluster(plain.cluster())
                .map(cluster -> ofCluster(named, finding, cluster, sources))
                .orElse(named);
    }

    private static Guidance ofCluster(
            Guidance plain, ShownFinding finding, DirectorInventory.InventoryCluster cluster, GuidanceSources sources) {
        var tokens = new TokenGuidance(sources, cluster);
        return switch (finding.code()) {
            case "token_missing" -> tokens.ofMissing(plain);
            case "token_expired" -> tokens.ofEnded(plain, "expired", TokenRow::expiresEpochMillis);
            case "token_revoked" -> tokens.ofEnded(plain, "was revoked", TokenRow::revokedEpochMillis);
            case "token_expiring" -> tokens.ofExpiring(plain);
            case "cluster_disabled" -> ofDisabled(plain, cluster, sources);
            case "duplicate_sidecar" ->
                plain.advising("Stop the wrong one, or give the right one a new enrolment key on the Director's page.");
            case "service_missing" -> ofMissingService(plain, finding, sources);
            default ->
                finding.code().isEmpty()
                                && Set.of("directors_out", "on_fallback").contains(finding.state())
                        ? new DirectorGuidance(sources, cluster).addTo(plain, finding)
                        : plain;
        };
    }

    private static Guidance ofDisabled(
            Guidance plain, DirectorInventory.InventoryCluster cluster, GuidanceSources sources) {
        var name = cluster.row().name().value();
        if (cluster.view().settings().enabled()) {
            return plain.saying("The cluster is enabled now.").advising("");
        }
        return sources.changeTo("Cluster", name, "enabled", false)
                .map(change -> plain.saying(change.sentence("disabled " + name)))
                .orElse(plain)
                .offering(
                        new Guidance.Action(Guidance.Kind.ENABLE_CLUSTER, name, null),
                        sources.user,
                        Permission.CLUSTER_UPDATE);
    }

    /// Returns the guidance for a finding `service_missing`. If the sender is a Device that was recently
    /// assigned to the finding's cluster, it names that change and, where possible, offers to revert it.
    /// Otherwise it returns `plain`.
    private static Guidance ofMissingService(Guidance plain, ShownFinding finding, GuidanceSources sources) {
        var cluster = finding.clusters().getFirst();
        return sources.device(finding.sender())
                .filter(row -> new ClusterName(cluster).equals(row.cluster()))
                .flatMap(row -> sources.change(
                        new RecentChanges.Question("Device", row.name(), List.of(cluster)),
                        (_, field) -> field instanceof FieldChange.OfValue set
                                && set.field().equals("cluster")
                                && cluster.equals(set.next())))
                .map(change -> change.offerRevert(
                        plain.saying(change.sentence("assigned it to " + cluster)),
                        sources.user,
                        Permission.DEVICE_UPDATE))
                .orElse(plain);
    }
}
