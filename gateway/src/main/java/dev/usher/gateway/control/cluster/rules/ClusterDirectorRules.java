package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.ClusterRequestBody.DirectorEntry;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.ListenerLoops;
import dev.usher.gateway.core.config.OtlpServiceCheck;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTypeKeys;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the Directors of a cluster: which can join, their addresses and their services.
final class ClusterDirectorRules {

    /// How long the check for routing loops waits for DNS. It is short, as a store transaction waits too. A
    /// Director whose name resolves later gets no traffic if it loops.
    private static final Duration DNS_WAIT = Duration.ofSeconds(1);

    private ClusterDirectorRules() {}

    static void checkCount(ClusterRequestBody body, RuleViolationCollector violations) {
        int count = Objects.requireNonNullElse(body.directorCount(), 0);
        var problem = ClusterTypeKeys.of(body.settings().type())
                .sizeProblem(count, body.settings().policies().discover() != null);
        if (problem != null) {
            violations.addAt("directors", Code.DIRECTOR_COUNT, count + " " + problem);
        }
    }

    /// Checks that each Director can join a new cluster, is listed once and has an address.
    static void checkSelectable(
            ValidationContext context,
            List<DirectorEntry> entries,
            MemberRules rules,
            RuleViolationCollector violations) {
        var seen = new HashMap<DirectorName, DirectorEntry>();
        for (var entry : entries) {
            if (checkOnce(entry, seen, violations)) {
                violations.addAll(
                        NewClusterDirectorCandidates.violations(context, entry.name(), rules, entry.path() + ".name"));
            }
        }
        for (var entry : entries) {
            if (entry.settings().address().isEmpty() && context.director(entry.name()) != null) {
                violations.addAt(
                        entry.path() + ".address",
                        Code.ADDRESS_MISSING,
                        "missing (expected: an IP address or a host name, as Director " + entry.name() + " has none)");
            }
        }
    }

    private static boolean checkOnce(
            DirectorEntry entry, Map<DirectorName, DirectorEntry> seen, RuleViolationCollector violations) {
        boolean first = seen.putIfAbsent(entry.name(), entry) == null;
        if (!first) {
            violations.add(
                    entry.path() + ".name",
                    Code.DIRECTOR_TWICE,
                    entry.name() + " twice (expected: each Director once)");
        }
        return first;
    }

    /// Returns the Directors of a cluster with the changes in `body` applied. Adds a violation if the request
    /// adds or leaves out a Director, which an edit must not do.
    static List<DirectorSettings> applyChanges(
            List<DirectorSettings> before, ClusterRequestBody body, RuleViolationCollector violations) {
        var edits = new HashMap<DirectorName, DirectorEntry>();
        for (var entry : body.directors()) {
            var path = entry.path() + ".name";
            checkOnce(entry, edits, violations);
            if (before.stream().noneMatch(each -> each.name().equals(entry.name()))) {
                violations.add(
                        path,
                        Code.MEMBERS_FIXED,
                        entry.name() + " is not in the cluster (expected: the same Directors; usher grow adds some)");
            }
        }

        return before.stream()
                .map(director -> {
                    var edit = edits.get(director.name());
                    if (edit == null && body.allEntriesValid()) {
                        violations.addAt(
                                "directors",
                                Code.MEMBERS_FIXED,
                                "without " + director.name()
                                        + " (expected: the same Directors; only deleting the cluster releases them)");
                    }
                    return edit == null ? director : edit.settings();
                })
                .toList();
    }

    /// Checks that coordination addresses are unique, that missing encryption was accepted where it matters,
    /// that every Director has the service of a health check without a port of its own, and that each service
    /// with settings exists. It also checks for new routing loops and new problems with OTLP services.
    static void check(
            ValidationContext context,
            ClusterSettings settings,
            ClusterRequestBody body,
            RuleViolationCollector violations) {
        if (body.allEntriesValid()) {
            checkAddresses(context, body, settings, violations);
            checkLoops(context, settings, violations);
        }
        checkOtlpServices(context, settings, violations);

        settings.directors().stream()
                .filter(director -> !director.address().isEmpty()
                        && !settings.coordination().allows(director.address()))
                .findFirst()
                .ifPresent(director -> violations.addAt(
                        "plaintext",
                        Code.PLAINTEXT_NOT_ACCEPTED,
                        "missing, and " + director.name() + " has " + director.address()
                                + " (expected: tls, loopback addresses, or plaintext: accepted)"));
        var service = settings.policies().health().service();
        boolean checksService = settings.policies().health().port() == null;
        var undiscovered = settings.undiscoveredService(service);
        if (checksService && undiscovered != null) {
            violations.addAt("health.service", Code.SERVICE_MISSING, undiscovered);
        }
        var lacking = settings.directorsWithout(service);
        if (checksService && !lacking.isEmpty()) {
            violations.addAt(
                    "health.service",
                    Code.SERVICE_MISSING,
                    service + " (expected: a service of every Director; " + NameListFormatter.format(lacking)
                            + " without it)");
        }
        if (body.allEntriesValid()) {
            settings.unknownServices()
                    .forEach((unknown, problem) ->
                            violations.addAt("services." + unknown, Code.SERVICE_MISSING, problem));
        }
    }

    /// Adds a violation for each Director that would lead traffic in a loop through this gateway's listeners.
    /// It checks only new or changed Directors, so that a cluster which already has a loop can still be
    /// changed.
    private static void checkLoops(
            ValidationContext context, ClusterSettings settings, RuleViolationCollector violations) {
        var others = Stream.concat(
                        context.declared().clusters().stream(),
                        context.clusters().stream().map(ClusterRow::settings))
                .filter(cluster -> !cluster.name().equals(settings.name()));
        var clusters = Stream.concat(others, Stream.of(settings)).toList();
        var before = context.cluster(settings.name());
        Predicate<ListenerLoops.Target> isNew = target -> {
            var old = before == null
                    ? null
                    : before.settings().director(target.director().name());
            return target.service().cluster().equals(settings.name())
                    && (old == null
                            || !old.address().equals(target.host())
                            || !old.services().equals(target.director().services()));
        };
        ListenerLoops.mistakes(context.declared().listenerSettings(), clusters, isNew, DNS_WAIT)
                .forEach((target, mistake) -> violations.addAt(
                        "directors[" + settings.directors().indexOf(target.director()) + "]",
                        Code.INVALID_VALUE,
                        mistake));
    }

    /// Adds a violation for each problem between the cluster's services and a listener that sends them OTLP. It
    /// reports only problems that the request adds, as a listener may have come after the cluster. A tenant
    /// from an attribute is a problem only if a Device that is registered in the cluster would lack it.
    private static void checkOtlpServices(
            ValidationContext context, ClusterSettings settings, RuleViolationCollector violations) {
        var row = context.cluster(settings.name());
        List<ClusterSettings> before = row == null ? List.of() : List.of(row.settings());
        var devices = context.devices().stream()
                .filter(device -> device.address() != null && settings.name().equals(device.cluster()))
                .map(DeviceRow::attributes)
                .toList();
        for (var listener : context.declared().listenerSettings()) {
            var known = OtlpServiceCheck.problems(listener, before, devices);
            OtlpServiceCheck.problems(listener, List.of(settings), devices).stream()
                    .filter(problem -> !known.contains(problem))
                    .forEach(problem -> violations.addAt("services", Code.INVALID_VALUE, problem));
        }
    }

    /// Adds a violation for each Director whose coordination address another Director uses. It ignores
    /// addresses that the same Director has in another cluster, which [#checkSelectable] reports.
    private static void checkAddresses(
            ValidationContext context,
            ClusterRequestBody body,
            ClusterSettings settings,
            RuleViolationCollector violations) {
        var users = new HashMap<String, AddressUser>();
        Stream.concat(
                        context.clusters().stream().map(ClusterRow::grownSettings),
                        context.declared().clusters().stream())
                .filter(cluster -> !cluster.name().equals(body.name()))
                .forEach(cluster -> cluster.directors().forEach(director -> register(cluster, director, users)));
        for (int i = 0; i < settings.directors().size(); i++) {
            var director = settings.directors().get(i);
            var user = register(settings, director, users);
            if (user != null && !user.director.equals(director.name())) {
                var path = body.directors().stream()
                        .filter(entry -> entry.settings().equals(director))
                        .map(DirectorEntry::path)
                        .findFirst()
                        .orElse("directors[" + i + "]");
                violations.addAt(
                        path + ".port",
                        Code.ADDRESS_TAKEN,
                        director.coordinationPort() + " of " + director.address()
                                + " (expected: a free coordination address; " + user + " uses it"
                                + (settings.coordination().tls().enabled()
                                        ? ")"
                                        : "; without tls the next port is used too)"));
            }
        }
    }

    /// Records the coordination addresses of a Director in `users`.
    ///
    /// @return the Director that uses one of them already, or null
    private static @Nullable AddressUser register(
            ClusterSettings cluster, DirectorSettings director, Map<String, AddressUser> users) {
        AddressUser user = null;
        if (!director.address().isEmpty()) {
            for (var each : cluster.coordination().addressesTaken(director.address(), director.coordinationPort())) {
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
