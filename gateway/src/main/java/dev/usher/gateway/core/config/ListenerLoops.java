package dev.usher.gateway.core.config;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.MachineAddresses;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the Directors through which traffic would return to a listener that it has passed. Files, the API and the
/// running gateway all use this rule. A Director may be a listener of this gateway as long as no cycle results.
/// The conditions of routes are not considered. *Immutable.*
public final class ListenerLoops {
    private final List<ListenerSettings> listeners;

    /// The listeners that send to each target. Only targets with the port number of a listener are here.
    private final Map<Target, List<ListenerSettings>> senders = new LinkedHashMap<>();

    /// One service of one Director.
    public record Target(ServiceTarget service, DirectorSettings director, int port) {
        public String host() {
            return director.address();
        }
    }

    /// The listeners that one target must not be. *Immutable.*
    public static final class Check {
        private record Forbidden(InetAddress bound, String problem) {}

        private final MachineAddresses machine;
        private final List<Forbidden> forbidden;

        private Check(MachineAddresses machine, List<Forbidden> forbidden) {
            this.machine = machine;
            this.forbidden = forbidden;
        }

        /// Describes the loop if the target has these addresses; null if there is none. Cheap enough for each request.
        public @Nullable String problem(List<InetAddress> addresses) {
            for (var listener : forbidden) {
                for (var address : addresses) {
                    if (machine.arrives(address, listener.bound)) {
                        return listener.problem;
                    }
                }
            }
            return null;
        }
    }

    /// @param directors of a cluster; none if it takes no traffic
    public ListenerLoops(List<ListenerSettings> listeners, Function<ClusterName, List<DirectorSettings>> directors) {
        this.listeners = listeners;
        for (var listener : listeners) {
            for (var service : RoutingRule.servicesOf(listener.routes()).stream()
                    .distinct()
                    .toList()) {
                for (var director : directors.apply(service.cluster())) {
                    var port = director.services().get(service.service());
                    if (port != null && !listenersAt(port, listener).isEmpty()) {
                        senders.computeIfAbsent(new Target(service, director, port), _ -> new ArrayList<>())
                                .add(listener);
                    }
                }
            }
        }
    }

    /// The mistake of each target that closes a cycle. Blocks while it looks names up.
    ///
    /// @param isNew only these targets are reported
    /// @param dnsWait zero to know only the names in the hosts file
    public static Map<Target, String> mistakes(
            List<ListenerSettings> listeners,
            List<ClusterSettings> clusters,
            Predicate<Target> isNew,
            Duration dnsWait) {
        var loops = new ListenerLoops(
                listeners,
                name -> clusters.stream()
                        .filter(cluster -> cluster.enabled() && cluster.name().equals(name))
                        .flatMap(cluster -> cluster.directors().stream())
                        .toList());
        if (loops.senders.keySet().stream().noneMatch(isNew)) {
            return Map.of();
        }
        var hosts = Stream.concat(
                loops.senders.keySet().stream().map(Target::host),
                listeners.stream().map(listener -> listener.address().host()));
        var found = MachineAddresses.lookUp(hosts.collect(Collectors.toSet()), dnsWait);
        Function<String, List<InetAddress>> addresses = host -> found.getOrDefault(host, List.of());
        var mistakes = new LinkedHashMap<Target, String>();
        loops.checks(Comparator.comparing(isNew::test), addresses, MachineAddresses.read())
                .forEach((target, check) -> {
                    var problem = check.problem(addresses.apply(target.host()));
                    if (problem != null && isNew.test(target)) {
                        mistakes.put(target, problem + " (expected: the address of a collector)");
                    }
                });
        return mistakes;
    }

    /// Whether no target can be a listener, whatever its address is.
    public boolean isEmpty() {
        return senders.isEmpty();
    }

    /// The check of each target that could be a listener. Only one target of a cycle fails its check.
    ///
    /// @param order the target of a cycle that fails is its last one in this order
    /// @param addresses those that a host has now
    public Map<Target, Check> checks(
            Comparator<Target> order, Function<String, List<InetAddress>> addresses, MachineAddresses machine) {
        var sendsTo = new HashMap<ListenerName, Set<ListenerName>>();
        for (var target : senders.keySet().stream().sorted(order).toList()) {
            var now = addresses.apply(target.host());
            if (check(target, sendsTo, addresses, machine).problem(now) == null) {
                forEachPair(target, addresses, (sender, receiver, bound) -> {
                    if (now.stream().anyMatch(address -> machine.arrives(address, bound))) {
                        sendsTo.computeIfAbsent(sender, _ -> new HashSet<>()).add(receiver);
                    }
                });
            }
        }
        var checks = new LinkedHashMap<Target, Check>();
        senders.keySet().forEach(target -> checks.put(target, check(target, sendsTo, addresses, machine)));
        return checks;
    }

    private Check check(
            Target target,
            Map<ListenerName, Set<ListenerName>> sendsTo,
            Function<String, List<InetAddress>> addresses,
            MachineAddresses machine) {
        var forbidden = new ArrayList<Check.Forbidden>();
        forEachPair(target, addresses, (sender, receiver, bound) -> {
            if (reaches(receiver, sender, sendsTo)) {
                var problem = HostAndPort.format(target.host(), target.port) + " is this gateway's own listener "
                        + receiver + (receiver.equals(sender) ? "" : ", which leads back to listener " + sender)
                        + ", so traffic would loop";
                forbidden.add(new Check.Forbidden(bound, problem));
            }
        });
        return new Check(machine, List.copyOf(forbidden));
    }

    private interface PairAction {
        void accept(ListenerName sender, ListenerName receiver, InetAddress bound);
    }

    /// Pairs each listener that sends to `target` with each that has its port. A name is bound at its IPv4 address.
    private void forEachPair(Target target, Function<String, List<InetAddress>> addresses, PairAction action) {
        for (var sender : senders.getOrDefault(target, List.of())) {
            for (var receiver : listenersAt(target.port, sender)) {
                addresses.apply(receiver.address().host()).stream()
                        .min(Comparator.comparing(Inet6Address.class::isInstance))
                        .ifPresent(bound -> action.accept(sender.name(), receiver.name(), bound));
            }
        }
    }

    private List<ListenerSettings> listenersAt(int port, ListenerSettings sender) {
        return listeners.stream()
                .filter(each -> each.address().port() == port && isUdp(each) == isUdp(sender))
                .toList();
    }

    private static boolean isUdp(ListenerSettings listener) {
        return listener.protocol() instanceof UdpListenerSettings;
    }

    private static boolean reaches(ListenerName from, ListenerName to, Map<ListenerName, Set<ListenerName>> sendsTo) {
        var seen = new HashSet<>(List.of(from));
        var open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            sendsTo.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return seen.contains(to);
    }
}
