package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.OtlpServiceCheck;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and assignment of Devices.
public final class DeviceRules {

    public static final int COUNT_MAX = 100_000;

    private DeviceRules() {}

    /// Reads and validates a request that creates a Device. Returns the new Device, or null if there are errors
    /// in `violations`.
    public static @Nullable DeviceRow create(
            ValidationContext context, String json, long now, RuleViolationCollector violations) {
        var row = violations.read(json, section -> {
            // Reports missing keys, which the base would hide.
            DeviceRow.KEYS.keys().forEach(key -> key.read(section));
            return DeviceRow.KEYS.readOver(new DeviceRow("", "", null, null, null, 1, now), section);
        });
        if (row == null) {
            return null;
        }
        if (context.devices().stream().anyMatch(device -> device.name().equals(row.name()))) {
            violations.addAt("name", Code.NAME_TAKEN, row.name() + " (expected: a unique name; another Device has it)");
        }
        CommonRules.checkLimit(context.devices(), COUNT_MAX, "Devices", violations);
        checkAddress(context, row.address(), violations);
        checkAssignment(context, row, violations);
        checkTenant(context, row, violations);
        ServiceWarnings.addOfDevice(context, row, violations);
        return violations.hasNoErrors() ? row : null;
    }

    /// The Device `before` with the changes of `json`, or null if there are errors. A new assignment, to a
    /// Director or a cluster, replaces the old one.
    public static @Nullable DeviceRow update(
            ValidationContext context, DeviceRow before, String json, RuleViolationCollector violations) {
        var after = violations.read(json, section -> {
            boolean assigns =
                    section.keys().contains("director") || section.keys().contains("cluster");
            return DeviceRow.KEYS.readOver(assigns ? before.unassigned() : before, section);
        });
        if (after == null) {
            return null;
        }
        CommonRules.checkSameName(before.name(), after.name(), "", violations);
        if (!Objects.equals(after.address(), before.address())) {
            checkAddress(context, after.address(), violations);
        }
        if (!Objects.equals(after.director(), before.director())
                || !Objects.equals(after.cluster(), before.cluster())) {
            checkAssignment(context, after, violations);
            warnIfTrafficStays(context, before, after, violations);
        }
        boolean moves = !Objects.equals(after.cluster(), before.cluster())
                || !Objects.equals(after.address(), before.address());
        if (moves || !after.attributes().equals(before.attributes())) {
            checkTenant(context, after, violations);
        }
        if (moves) {
            ServiceWarnings.addOfDevice(context, after, violations);
        }
        return violations.hasNoErrors() ? after : null;
    }

    /// Adds a warning if the Device's traffic will not move to its new cluster, or away from its former one.
    /// Only routes with `cluster_of: device` or `device_cluster` make it move, and only for a Device with an
    /// address. It is no error, as other gateways may have other routes.
    private static void warnIfTrafficStays(
            ValidationContext context, DeviceRow before, DeviceRow after, RuleViolationCollector violations) {
        var cluster = after.cluster() == null ? before.cluster() : after.cluster();
        if (cluster == null) {
            return;
        }
        boolean routed = context.declared().listenerSettings().stream()
                .flatMap(listener -> listener.routes().stream())
                .anyMatch(route -> route.clusterOf() == ClusterOf.DEVICE
                        || cluster.equals(route.match().deviceCluster()));
        if (!routed || after.address() == null) {
            var reason = routed
                    ? "a Device without an address matches no route"
                    : "no route of this gateway uses the assignment (device_cluster: " + cluster + ")";
            var direction = after.cluster() == null ? "away from " : "to ";
            violations.addWarning(
                    "cluster",
                    Code.TRAFFIC_NOT_STEERED,
                    "Traffic will not move " + direction + cluster + ", because " + reason);
        }
    }

    /// Adds a violation if the Device's messages would be exported to its cluster without a tenant.
    private static void checkTenant(ValidationContext context, DeviceRow device, RuleViolationCollector violations) {
        var name = device.cluster();
        if (name == null || device.address() == null) {
            return;
        }
        var declared = context.declared().cluster(name);
        var stored = context.cluster(name);
        var cluster = declared == null && stored != null ? stored.settings() : declared;
        if (cluster != null) {
            context.declared().listenerSettings().stream()
                    .flatMap(listener ->
                            OtlpServiceCheck.problemsOfDevice(listener, cluster, device.attributes()).stream())
                    .findFirst()
                    .ifPresent(problem -> violations.addAt("cluster", Code.INVALID_VALUE, problem));
        }
    }

    private static void checkAddress(
            ValidationContext context, @Nullable String address, RuleViolationCollector violations) {
        context.devices().stream()
                .filter(device -> address != null && address.equals(device.address()))
                .findFirst()
                .ifPresent(other -> violations.addAt(
                        "address",
                        Code.ADDRESS_TAKEN,
                        address + " (expected: a unique address; Device " + other.name() + " has it)"));
    }

    private static void checkAssignment(ValidationContext context, DeviceRow row, RuleViolationCollector violations) {
        if (row.director() != null && row.cluster() != null) {
            violations.add(
                    "",
                    Code.ASSIGNED_TWICE,
                    "director: " + row.director() + " and cluster: " + row.cluster() + " (expected: only one of them)");
        }
        if (row.director() != null) {
            checkDirector(context, row.director(), violations);
        }
        if (row.cluster() != null && !clusterExists(context, row.cluster())) {
            violations.addAt("cluster", Code.CLUSTER_UNKNOWN, row.cluster() + " (expected: the name of a cluster)");
        }
    }

    /// Adds a violation if the Director to which a Device is assigned is unknown or in a cluster. Devices
    /// connect to a cluster as a whole, and not to one of its Directors.
    private static void checkDirector(
            ValidationContext context, DirectorName director, RuleViolationCollector violations) {
        var cluster = context.clusterOf(director);
        if (cluster != null) {
            violations.addAt(
                    "director",
                    Code.DIRECTOR_IN_CLUSTER,
                    director + " is in cluster " + cluster + " (expected: cluster: " + cluster
                            + ", as Devices connect to a cluster as a whole)");
        } else if (context.director(director) == null) {
            violations.addAt("director", Code.DIRECTOR_UNKNOWN, director + " (expected: the name of a Director)");
        }
    }

    private static boolean clusterExists(ValidationContext context, ClusterName name) {
        return context.cluster(name) != null || context.declared().cluster(name) != null;
    }
}
