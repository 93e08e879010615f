package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.core.config.ClusterRequestBody;
import dev.usher.gateway.core.config.SidecarListenAddress;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the Directors of a cluster: which can join, their addresses and their services.
final class ClusterDirectorRules {

    private ClusterDirectorRules() {}

    /// Checks that each Director can join a new cluster and is listed once.
    static void checkSelectable(
            ValidationContext context,
            List<ClusterRequestBody.DirectorEntry> entries,
            ManagementMode type,
            RuleViolationCollector violations) {
        var seen = new HashSet<DirectorName>();
        for (var entry : entries) {
            var path = entry.path() + ".name";
            if (!seen.add(entry.name())) {
                violations.add(path, Code.DIRECTOR_TWICE, entry.name() + " twice (expected: each Director once)");
            } else {
                NewClusterDirectorCandidates.violations(context, entry.name(), type, path)
                        .forEach(reason -> violations.add(path, reason.code(), reason.detail()));
            }
        }
    }

    /// Completes the entries of a new cluster: missing values come from the Director's row, a port that is
    /// missing there too from the cluster.
    static List<DirectorSettings> withDefaults(
            ValidationContext context,
            List<ClusterRequestBody.DirectorEntry> entries,
            int clusterPort,
            RuleViolationCollector violations) {
        var directors = new ArrayList<DirectorSettings>();
        for (var entry : entries) {
            var row = context.director(entry.name());
            var address = entry.address() != null ? entry.address() : row == null ? "" : row.address();
            if (address.isEmpty() && row != null) {
                violations.add(
                        entry.path() + ".address",
                        Code.ADDRESS_MISSING,
                        entry.path() + ".address: missing (expected: an IP address or a host name, as Director "
                                + entry.name() + " has none)");
            }
            int defaultPort = row == null || row.port() == 0 ? clusterPort : row.port();
            directors.add(new DirectorSettings(
                    entry.name(),
                    address,
                    Objects.requireNonNullElse(entry.coordinationPort(), defaultPort),
                    Objects.requireNonNullElse(entry.weight(), DirectorSettings.DEFAULT_WEIGHT),
                    Objects.requireNonNullElse(entry.zone(), ""),
                    entry.services() != null ? entry.services() : row == null ? Map.of() : row.services(),
                    true));
        }
        return directors;
    }

    /// Applies the changes in `body` to the Directors of a cluster, of which none can be added or removed.
    static List<DirectorSettings> applyChanges(
            List<DirectorSettings> before, ClusterRequestBody body, RuleViolationCollector violations) {
        var edits = new HashMap<DirectorName, ClusterRequestBody.DirectorEntry>();
        for (var entry : body.directors()) {
            var path = entry.path() + ".name";
            if (edits.putIfAbsent(entry.name(), entry) != null) {
                violations.add(path, Code.DIRECTOR_TWICE, entry.name() + " twice (expected: each Director once)");
            }
            if (before.stream().noneMatch(each -> each.name().equals(entry.name()))) {
                violations.add(
                        path,
                        Code.MEMBERS_FIXED,
                        entry.name() + " is not in the cluster (expected: the same Directors; none can be added)");
            }
        }
        boolean allEntriesValid =
                Objects.equals(body.directorCount(), body.directors().size());
        return before.stream()
                .map(director -> {
                    var edit = edits.get(director.name());
                    if (edit == null && allEntriesValid) {
                        violations.add(
                                "directors",
                                Code.MEMBERS_FIXED,
                                "directors: without " + director.name()
                                        + " (expected: the same Directors; only deleting the cluster releases them)");
                    }
                    return edit == null ? director : applyChanges(director, edit);
                })
                .toList();
    }

    private static DirectorSettings applyChanges(DirectorSettings before, ClusterRequestBody.DirectorEntry edit) {
        return new DirectorSettings(
                before.name(),
                Objects.requireNonNullElse(edit.address(), before.address()),
                Objects.requireNonNullElse(edit.coordinationPort(), before.coordinationPort()),
                Objects.requireNonNullElse(edit.weight(), before.weight()),
                Objects.requireNonNullElse(edit.zone(), before.zone()),
                Objects.requireNonNullElse(edit.services(), before.services()),
                before.enabled());
    }

    /// Checks that coordination addresses are unique, that missing encryption was accepted where it
    /// matters, that every Director has the service of the health check, and that each service with settings
    /// exists.
    ///
    /// @param allEntriesValid whether no Director was left out because of a mistake in its entry
    static void check(
            ValidationContext context,
            ClusterSettings settings,
            boolean allEntriesValid,
            RuleViolationCollector violations) {
        if (allEntriesValid) {
            checkAddresses(context, settings, violations);
        }
        if (!settings.tls().enabled() && !settings.plaintextAccepted()) {
            settings.directors().stream()
                    .filter(director ->
                            !director.address().isEmpty() && !SidecarListenAddress.isLoopback(director.address()))
                    .findFirst()
                    .ifPresent(director -> violations.add(
                            "plaintext",
                            Code.PLAINTEXT_NOT_ACCEPTED,
                            "plaintext: missing, and " + director.name() + " has " + director.address()
                                    + " (expected: tls, loopback addresses, or plaintext: accepted)"));
        }
        var service = settings.policies().health().service();
        var lacking = settings.directors().stream()
                .filter(director -> !director.services().containsKey(service))
                .map(DirectorSettings::name)
                .toList();
        if (!lacking.isEmpty()) {
            violations.add(
                    "health.service",
                    Code.SERVICE_MISSING,
                    "health.service: " + service + " (expected: a service of every Director; "
                            + NameListFormatter.format(lacking) + " without it)");
        }
        if (allEntriesValid) {
            settings.unknownServices().forEach((unknown, problem) -> {
                var path = "services." + unknown;
                violations.add(path, Code.SERVICE_MISSING, path + ": " + problem);
            });
        }
    }

    /// Ignores addresses that the same Director has in another cluster, which [#checkSelectable] reports.
    private static void checkAddresses(
            ValidationContext context, ClusterSettings settings, RuleViolationCollector violations) {
        var users = new HashMap<SidecarListenAddress, AddressUser>();
        Stream.concat(context.clusters().stream().map(ClusterRow::settings), context.declared().clusters().stream())
                .filter(cluster -> !cluster.name().equals(settings.name()))
                .forEach(cluster -> cluster.directors().forEach(director -> register(cluster, director, users)));
        for (int i = 0; i < settings.directors().size(); i++) {
            var director = settings.directors().get(i);
            var user = register(settings, director, users);
            if (user != null && !user.director.equals(director.name())) {
                violations.add(
                        "directors[" + i + "].port",
                        Code.ADDRESS_TAKEN,
                        "directors[" + i + "].port: " + director.coordinationPort() + " of " + director.address()
                                + " (expected: a free coordination address; " + user + " uses it"
                                + (settings.tls().enabled() ? ")" : "; without tls the next port is used too)"));
            }
        }
    }

    /// Registers the addresses of a Director.
    ///
    /// @return the Director that uses one of them already, or null
    private static @Nullable AddressUser register(
            ClusterSettings cluster, DirectorSettings director, Map<SidecarListenAddress, AddressUser> users) {
        AddressUser user = null;
        if (!director.address().isEmpty()) {
            for (var each : SidecarListenAddress.usedBySidecar(
                    director.address(),
                    director.coordinationPort(),
                    cluster.tls().enabled())) {
                var before = users.putIfAbsent(each, new AddressUser(director.name(), cluster.name()));
                user = user == null ? before : user;
            }
        }
        return user;
    }

    /// The Director that uses a coordination address.
    private record AddressUser(DirectorName director, ClusterName cluster) {
        @Override
        public String toString() {
            return director + " of cluster " + cluster;
        }
    }
}
