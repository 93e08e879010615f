package dev.usher.gateway.control.api;

import dev.usher.gateway.control.cluster.ClusterWithCurrentState;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryCluster;
import dev.usher.gateway.control.cluster.DirectorInventory.InventoryDirector;
import dev.usher.gateway.control.cluster.DirectorWithCurrentState;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Renders clusters and Directors with their current status as JSON.
final class ClusterStatusJsonWriter {

    private final DirectorStatusLookup statuses;
    private final long nowNanos;

    /// @param nowNanos by the monotonic clock
    ClusterStatusJsonWriter(DirectorStatusLookup statuses, long nowNanos) {
        this.statuses = statuses;
        this.nowNanos = nowNanos;
    }

    JsonObject cluster(InventoryCluster cluster) {
        var view = cluster.view();
        var spec = view.settings();
        var directors = new JsonArray();
        view.directors().forEach(director -> directors.add(directorOfCluster(director, view)));
        long up = view.directors().stream().filter(this::isUp).count();
        var json = new JsonObject()
                .put("name", spec.name().value())
                .put("type", spec.type().label())
                .put("port", spec.coordinationPort())
                .put("enabled", spec.enabled())
                .put("source", cluster.declared() ? "yaml" : "api")
                .put("revision", cluster.row().revision())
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

    /// Renders a Director with the cluster that it is in, if any.
    JsonObject director(InventoryDirector director, ValidationContext context) {
        var view = director.view();
        var row = director.row();
        var cluster = director.cluster();
        var json = view == null || cluster == null ? standalone(director) : directorOfCluster(view, cluster.view());
        var type = row != null
                ? row.type().label()
                : cluster == null ? null : cluster.view().settings().type().label();
        return json.put("type", type)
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
        return new JsonObject()
                .put("name", row.name().value())
                .put("address", row.address().isEmpty() ? null : row.address())
                .put("port", row.port() == 0 ? null : row.port())
                .putNull("weight")
                .put("services", services(row.services()))
                .put("connection", director.connected() ? "connected" : "not_connected")
                .put("state", state(director))
                .put("enabled", row.enabled())
                .put("version", report == null || report.version().isEmpty() ? null : report.version())
                .putNull("scheduled_version")
                .put("config_revision", report == null ? null : report.configRevision())
                .putNull("drift")
                .put("in_flight", 0)
                .putNull("deadline")
                .putNull("health")
                .putNull("sidecar");
    }

    private static String state(InventoryDirector director) {
        var report = director.sidecarReport();
        if (!director.enabled()) {
            return "disabled";
        }
        return report == null ? "unknown" : report.state().label();
    }

    /// The state of a Director in one word. What operators want comes first, then what its sidecar reports,
    /// then what the health checks of this gateway found.
    String state(DirectorWithCurrentState view) {
        var status = statuses.status(view.settings().name());
        return switch (view.eligibility()) {
            case DISABLED -> "disabled";
            case DRAINING -> inFlight(view) == 0 ? "drained" : "draining";
            case WITHDRAWN_BY_SIDECAR -> "withdrawn";
            case ELIGIBLE -> status == null ? "unknown" : status.health();
        };
    }

    int inFlight(DirectorWithCurrentState view) {
        var status = statuses.status(view.settings().name());
        return status == null ? 0 : status.inFlight();
    }

    boolean isUp(DirectorWithCurrentState view) {
        var status = statuses.status(view.settings().name());
        var standing = view.eligibility();
        return status != null
                && status.healthy()
                && (standing == Eligibility.ELIGIBLE || standing == Eligibility.DRAINING);
    }

    private JsonObject directorOfCluster(DirectorWithCurrentState view, ClusterWithCurrentState cluster) {
        var spec = view.settings();
        var rosterEntry = view.rosterEntry();
        var drain = view.drain();
        return new JsonObject()
                .put("name", spec.name().value())
                .put("address", spec.address())
                .put("port", spec.coordinationPort())
                .put("weight", spec.weight())
                .put("services", services(spec.services()))
                .put("connection", view.connected() ? "connected" : "not_connected")
                .put("state", state(view))
                .put("enabled", view.eligibility() != Eligibility.DISABLED)
                .put("version", view.version())
                .put(
                        "scheduled_version",
                        cluster.updateStatus().scheduledVersions().get(spec.name()))
                .put("config_revision", view.configRevision())
                .put("drift", cluster.hasDrift(view))
                .put("in_flight", inFlight(view))
                .put("deadline", drain == null ? null : isoTime(drain.untilEpochMillis()))
                .put("health", health(statuses.status(spec.name())))
                .put("sidecar", sidecar(view, rosterEntry));
    }

    private static JsonObject services(Map<ServiceName, Integer> ports) {
        var services = new JsonObject();
        new TreeMap<>(ports).forEach((service, port) -> services.put(service.value(), port));
        return services;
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
