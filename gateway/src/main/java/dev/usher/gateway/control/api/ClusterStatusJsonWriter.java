package dev.usher.gateway.control.api;

import dev.usher.gateway.control.cluster.ClusterWithCurrentState;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryDirector;
import dev.usher.gateway.control.cluster.DirectorWithCurrentState;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.control.condition.Condition;
import dev.usher.gateway.control.condition.InventoryConditions;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Renders clusters and Directors with their current status as JSON.
final class ClusterStatusJsonWriter {

    private final DirectorStatusLookup statuses;
    private final InventoryConditions conditions;
    private final long nowNanos;

    /// @param nowNanos by the monotonic clock
    ClusterStatusJsonWriter(DirectorStatusLookup statuses, InventoryConditions conditions, long nowNanos) {
        this.conditions = conditions;
        this.statuses = statuses;
        this.nowNanos = nowNanos;
    }

    JsonObject cluster(InventoryCluster cluster) {
        var view = cluster.view();
        var spec = view.settings();
        var directors = new JsonArray();
        view.directors().forEach(director -> directors.add(directorOfCluster(director, view)));
        long up = view.directors().stream().filter(statuses::isUp).count();
        var json = new JsonObject()
                .put("name", spec.name().value())
                .put("type", spec.type().label())
                .put("port", spec.coordinationPort())
                .put("enabled", spec.enabled())
                .put("source", cluster.declared() ? "yaml" : "api")
                .put("revision", cluster.row().revision())
                .put("condition", condition(conditions.of(spec.name())))
                .put("config_revision", view.targetRevision())
                .put("drift", view.hasDrift())
                .put("directors", directors)
                .put("directors_up", up)
                .put("directors_down", view.directors().size() - up)
                .put("quorum", quorum(view))
                .put("roster", roster(view));
        json.mergeIn(ClusterConfigurationJsonWriter.of(cluster));
        return json.put("cluster_update_status", view.updateStatus().state().label());
    }

    /// Only what a row of a list shows.
    JsonObject clusterSummary(InventoryCluster cluster) {
        var view = cluster.view();
        var spec = view.settings();
        var directors = new JsonArray();
        for (var director : view.directors()) {
            var name = director.settings().name();
            directors.add(new JsonObject()
                    .put("name", name.value())
                    .put("state", statuses.state(director))
                    .put("condition", condition(conditions.of(name)))
                    .put("version", director.version())
                    .put(
                            "scheduled_version",
                            view.updateStatus().scheduledVersions().get(name)));
        }
        long up = view.directors().stream().filter(statuses::isUp).count();
        return new JsonObject()
                .put("name", spec.name().value())
                .put("type", spec.type().label())
                .put("enabled", spec.enabled())
                .put("source", cluster.declared() ? "yaml" : "api")
                .put("revision", cluster.row().revision())
                .put("condition", condition(conditions.of(spec.name())))
                .put("directors_up", up)
                .put("directors_down", directors.size() - up)
                .put("cluster_update_status", view.updateStatus().state().label())
                .put("directors", directors);
    }

    /// Renders a Director with the cluster that it is in, if any.
    JsonObject director(InventoryDirector director, ValidationContext context) {
        var view = director.view();
        var row = director.row();
        var cluster = director.cluster();
        var json = view == null || cluster == null ? standalone(director) : directorOfCluster(view, cluster.view());
        return json.put("type", director.type().label())
                .put("installation_type", cluster == null ? "standalone" : "cluster")
                .put(
                        "cluster",
                        cluster == null
                                ? null
                                : cluster.view().settings().name().value())
                .put(
                        "configured",
                        cluster == null
                                ? !context.configuredReasons(director.name()).isEmpty()
                                : true)
                .put("source", row == null ? "yaml" : "api")
                .put("revision", row == null ? null : row.revision())
                .put("created_at", row == null ? null : isoTime(row.createdEpochMillis()));
    }

    /// A Director in no cluster: it gets no traffic, so its health is not checked.
    private JsonObject standalone(InventoryDirector director) {
        var row = Objects.requireNonNull(director.row());
        var report = director.sidecarReport();
        return new JsonObject(ClusterConfigurationJsonWriter.standalone(row))
                .put("connection", director.connected() ? "connected" : "not_connected")
                .put("state", state(director))
                .put("condition", condition(conditions.of(row.name())))
                .put("enabled", row.enabled())
                .put("version", report == null || report.version().isEmpty() ? null : report.version())
                .putNull("scheduled_version")
                .put("config_revision", report == null ? null : report.configRevision())
                .putNull("drift")
                .put("in_flight", 0)
                .putNull("deadline")
                .putNull("health")
                .putNull("rotation")
                .putNull("sidecar");
    }

    private static String state(InventoryDirector director) {
        var report = director.sidecarReport();
        if (!director.enabled()) {
            return "disabled";
        }
        return report == null ? "unknown" : report.state().label();
    }

    private static JsonObject condition(Condition condition) {
        var since = condition.sinceEpochMillis();
        return new JsonObject()
                .put("state", condition.state().label())
                .put("severity", condition.severity().label())
                .put("reason", condition.reason())
                .put("since", since == null ? null : isoTime(since));
    }

    private JsonObject directorOfCluster(DirectorWithCurrentState view, ClusterWithCurrentState cluster) {
        var spec = view.settings();
        var rosterEntry = view.rosterEntry();
        var drain = view.drain();
        return new JsonObject(ClusterConfigurationJsonWriter.director(spec))
                .put("connection", view.connected() ? "connected" : "not_connected")
                .put("state", statuses.state(view))
                .put("condition", condition(conditions.of(spec.name())))
                .put("enabled", view.eligibility() != Eligibility.DISABLED)
                .put("version", view.version())
                .put(
                        "scheduled_version",
                        cluster.updateStatus().scheduledVersions().get(spec.name()))
                .put("config_revision", view.configRevision())
                .put("drift", cluster.hasDrift(view))
                .put("in_flight", statuses.inFlight(view))
                .put("deadline", drain == null ? null : isoTime(drain.untilEpochMillis()))
                .put("health", health(statuses.status(spec.name())))
                .put("rotation", rotation(statuses.status(spec.name())))
                .put("sidecar", sidecar(view, rosterEntry));
    }

    static JsonObject configuration(ConfigurationLoadStatus loadStatus) {
        return new JsonObject()
                .put("loaded_at", isoTime(loadStatus.loadedEpochMillis()))
                .put("reload_problem", loadStatus.reloadProblem());
    }

    private static @Nullable JsonObject health(@Nullable DirectorStatus status) {
        if (status == null) {
            return null;
        }
        return new JsonObject()
                .put("state", status.health())
                .put("reason", status.reason())
                .put("since", isoTime(status.healthSinceEpochMillis()))
                .put("requests", status.requests())
                .put("failures", status.failures());
    }

    private static JsonObject rotation(@Nullable DirectorStatus status) {
        var rotation = status == null ? DirectorRotationStatus.NOT_CHECKED : status.rotation();
        var reason = rotation.reason();
        var until = rotation.untilEpochMillis();
        return new JsonObject()
                .put("weight", rotation.weight())
                .put("reason", reason == null ? null : reason.code())
                .put("detail", rotation.detail())
                .put("until", until == null ? null : isoTime(until));
    }

    private @Nullable JsonObject sidecar(DirectorWithCurrentState view, @Nullable DirectorRosterEntry rosterEntry) {
        if (rosterEntry == null) {
            return null;
        }
        return new JsonObject()
                .put("state", rosterEntry.state().label())
                .put("fresh", view.rosterEntryFresh())
                .put("age_seconds", secondsSince(rosterEntry.changedAtNanos()));
    }

    private JsonObject quorum(ClusterWithCurrentState view) {
        var roster = view.roster();
        return new JsonObject()
                .put("have", view.presentDirectors())
                .put("need", view.settings().majority())
                .put("ok", view.hasQuorum())
                .put("forming", !view.hadQuorum())
                .put("connected", roster != null && roster.connected())
                .put("age_seconds", roster == null ? null : secondsSince(roster.readAtNanos()));
    }

    /// While disconnected, the last roster that was read, and its age; null if there never was one.
    private @Nullable JsonObject roster(ClusterWithCurrentState view) {
        var roster = view.roster();
        return roster == null
                ? null
                : new JsonObject()
                        .put("connected", roster.connected())
                        .put("age_seconds", secondsSince(roster.readAtNanos()))
                        .put("members", roster.lastPresentDirectors());
    }

    private long secondsSince(long pastNanos) {
        return Duration.ofNanos(nowNanos - pastNanos).toSeconds();
    }

    static String isoTime(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }
}
