package dev.usher.foundation.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The addresses of a host, as last found in the background. A process has one instance for each name, so health checks
/// and traffic use the same address. *Thread-safe;* only [#answerForJdk] blocks.
public sealed interface HostLookup permits HostLookup.Literal, RefreshedHostLookup {

    /// A name is looked up again after this time, however long its TTL is.
    Duration INTERVAL_MAX = Duration.ofSeconds(10);

    /// @param host an IP address or a host name
    static HostLookup of(String host) {
        var literal = HostSyntax.parseLiteral(host);
        return literal == null
                ? HostLookups.findOrStart(host, MachineAddressSource.DEFAULT)
                : new Literal(List.of(literal));
    }

    /// The addresses for libraries that resolve `name` through the JDK; none if the system's resolver has to answer.
    static List<InetAddress> answerForJdk(String name) {
        return HostLookups.find(name) instanceof RefreshedHostLookup lookup ? lookup.answerForJdk() : List.of();
    }

    /// The address in use of each host name of this process, for one that replaces it. That process would not know
    /// which ports are forgotten, so it gets no address of a host that has one.
    static Map<String, String> addressesInUse(int namesMax) {
        var addresses = new HashMap<String, String>();
        for (var lookup : HostLookups.all()) {
            var address = lookup.address();
            if (address != null && !lookup.hasForgottenPort() && addresses.size() < namesMax) {
                addresses.put(lookup.toString(), address.getHostAddress());
            }
        }
        return addresses;
    }

    /// Uses one of the [#addressesInUse] of another process until the first answer.
    default void inherit(String address) {}

    /// The last good answer, beginning with the address in use; empty if there never was one.
    List<InetAddress> addresses();

    /// The address in use, or null if there is none. It stays until the name loses it, or until another one accepts a
    /// connection that it did not.
    default @Nullable InetAddress address() {
        var addresses = addresses();
        return addresses.isEmpty() ? null : addresses.getFirst();
    }

    /// Why the last look-up failed; null if it did not.
    default @Nullable String problem() {
        return null;
    }

    /// Says why there is no address.
    default UnknownHostException noAddress() {
        return new UnknownHostException(
                this + " has no address: " + Objects.requireNonNullElse(problem(), "no answer yet"));
    }

    /// Completes when the first look-up has ended, or has taken 5 s.
    default CompletableFuture<?> firstLookup() {
        return CompletableFuture.completedFuture(true);
    }

    /// Looks the name up now, as `address` refuses or is silent; but at most once a second for each port.
    ///
    /// @return completes when that look-up has ended, or has taken 100 ms
    default CompletableFuture<?> onFailure(InetAddress address, int port) {
        return firstLookup();
    }

    /// Whether `address` has failed while it was in use, and has accepted no connection since. Ports that have never
    /// accepted one, such as that of an absent sidecar, do not count.
    default boolean hasFailed(InetAddress address) {
        return false;
    }

    /// `address` has accepted a connection for which `first` was tried first.
    default void onConnected(InetAddress address, int port, InetAddress first) {}

    /// Health checks have found `port` down. If DNS says that the name does not exist, the port is forgotten until the
    /// name has an address again: whoever answers there meanwhile may be a stranger.
    default void onDown(int port) {}

    default boolean isForgotten(int port) {
        return false;
    }

    default boolean hasForgottenPort() {
        return false;
    }

    /// A TCP port at which the host has accepted a connection; -1 if none is known.
    default int acceptingPort() {
        return -1;
    }

    /// An IP address, which needs no look-up.
    record Literal(List<InetAddress> addresses) implements HostLookup {}
}
