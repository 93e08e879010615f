package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.DeviceRequestBody;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and assignment of Devices.
public final class DeviceRules {

    static final int COUNT_MAX = 100_000;

    private DeviceRules() {}

    /// The new Device, or null if there are errors.
    public static @Nullable DeviceRow create(
            ValidationContext context, DeviceRequestBody body, long now, RuleViolationCollector violations) {
        var name = body.name();
        if (name != null
                && context.devices().stream().anyMatch(device -> device.name().equals(name))) {
            violations.add(
                    "name", Code.NAME_TAKEN, "name: " + name + " (expected: a unique name; another Device has it)");
        }
        if (context.devices().size() >= COUNT_MAX) {
            violations.add("", Code.LIMIT_REACHED, COUNT_MAX + " Devices (expected: at most " + COUNT_MAX + ")");
        }
        checkAddress(context, body.address(), violations);
        checkAssignment(context, body, violations);
        var type = body.type();
        if (name == null || type == null || !violations.hasNoErrors()) {
            return null;
        }
        return new DeviceRow(name, type, body.address(), body.director(), body.cluster(), 1, now);
    }

    /// The Device `before` with the changes of `body`, or null if there are errors. A new assignment, to a
    /// Director or a cluster, replaces the old one.
    public static @Nullable DeviceRow update(
            ValidationContext context, DeviceRow before, DeviceRequestBody body, RuleViolationCollector violations) {
        if (body.name() != null && !body.name().equals(before.name())) {
            violations.add(
                    "name",
                    Code.NAME_FIXED,
                    "name: " + body.name() + " (expected: " + before.name() + "; delete it and create another)");
        }
        if (!Objects.equals(body.address(), before.address())) {
            checkAddress(context, body.address(), violations);
        }
        boolean assignmentChanges = body.assignmentGiven()
                && !(Objects.equals(body.director(), before.director())
                        && Objects.equals(body.cluster(), before.cluster()));
        if (assignmentChanges) {
            checkAssignment(context, body, violations);
        }
        if (!violations.hasNoErrors()) {
            return null;
        }
        return new DeviceRow(
                before.name(),
                Objects.requireNonNullElse(body.type(), before.type()),
                body.addressGiven() ? body.address() : before.address(),
                body.assignmentGiven() ? body.director() : before.director(),
                body.assignmentGiven() ? body.cluster() : before.cluster(),
                before.revision(),
                before.createdEpochMillis());
    }

    private static void checkAddress(
            ValidationContext context, @Nullable String address, RuleViolationCollector violations) {
        context.devices().stream()
                .filter(device -> address != null && address.equals(device.address()))
                .findFirst()
                .ifPresent(other -> violations.add(
                        "address",
                        Code.ADDRESS_TAKEN,
                        "address: " + address + " (expected: a unique address; Device " + other.name() + " has it)"));
    }

    private static void checkAssignment(
            ValidationContext context, DeviceRequestBody body, RuleViolationCollector violations) {
        if (body.director() != null && body.cluster() != null) {
            violations.add(
                    "",
                    Code.ASSIGNED_TWICE,
                    "director: " + body.director() + " and cluster: " + body.cluster()
                            + " (expected: only one of them)");
        }
        if (body.director() != null) {
            checkDirector(context, body.director(), violations);
        }
        if (body.cluster() != null && !clusterExists(context, body.cluster())) {
            violations.add(
                    "cluster",
                    Code.CLUSTER_UNKNOWN,
                    "cluster: " + body.cluster() + " (expected: the name of a cluster)");
        }
    }

    /// Devices connect to a cluster as a whole, so none can be assigned to a Director in a cluster.
    private static void checkDirector(
            ValidationContext context, DirectorName director, RuleViolationCollector violations) {
        var cluster = context.clusterOf(director);
        if (cluster != null) {
            violations.add(
                    "director",
                    Code.DIRECTOR_IN_CLUSTER,
                    "director: " + director + " is in cluster " + cluster + " (expected: cluster: " + cluster
                            + ", as Devices connect to a cluster as a whole)");
        } else if (context.director(director) == null) {
            violations.add(
                    "director", Code.DIRECTOR_UNKNOWN, "director: " + director + " (expected: the name of a Director)");
        }
    }

    private static boolean clusterExists(ValidationContext context, ClusterName name) {
        return context.cluster(name) != null || context.declared().cluster(name) != null;
    }
}
