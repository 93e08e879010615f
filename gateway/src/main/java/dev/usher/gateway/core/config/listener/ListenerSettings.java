package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.configreader.ConfigMistakeWording.lowerCaseName;
import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.value;
import static dev.usher.gateway.core.config.listener.ListenerReload.AT_ONCE;
import static dev.usher.gateway.core.config.listener.ListenerReload.NEW_CONNECTIONS;
import static dev.usher.gateway.core.config.listener.ListenerReload.NEW_LISTENER;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Difference;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.listener.ProxyProtocolSettings.Send;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpRange;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One configured listener.
///
/// @param protocol the listener's protocol, with the settings that only this protocol has
/// @param tls null if the gateway does not terminate TLS
/// @param trustedProxies proxies whose forwarded client address is used: from a header, or by the PROXY
///     protocol
/// @param routes the routes, tried in order; a single `target` is a route that matches everything
public record ListenerSettings(
        ListenerName name,
        ListenerProtocol protocol,
        HostAndPort address,
        @Nullable ListenerTlsSettings tls,
        List<IpRange> trustedProxies,
        TokenRequirement tokenRequirement,
        List<RoutingRule> routes,
        ListenerLimits limits,
        ListenerTimeouts timeouts) {

    /// Whether clients need an access token.
    public enum TokenRequirement {
        /// Clients need a token if the cluster requires one.
        AS_CLUSTER,
        /// Clients always need a token, even if the cluster requires none.
        REQUIRED,
        /// Clients need no token, even if the cluster requires one.
        NOT_REQUIRED,
        /// Clients always need a token, which they send as the first line of a TCP connection.
        FIRST_LINE,
        /// Clients need no token: the certificate that the TLS handshake has verified takes its place.
        CLIENT_CERTIFICATE
    }

    private static final Key<ListenerName> NAME = value("name", NameSyntax.EXPECTED, ListenerName::new)
            .required()
            .check(ListenerSettings::declare)
            .doc("The name of the listener in logs, metrics and tokens. It must be unique.");
    private static final Section<ListenerSettings> COMMON = Section.of(ListenerSettings.class, NAME)
            .checkKeys(RoutingRule::check)
            .derive("routes", RoutingRule::allOf)
            .getter("target", _ -> null);

    public static final Section<ListenerSettings> KEYS = allKeys();

    public ListenerSettings {
        trustedProxies = List.copyOf(trustedProxies);
        routes = List.copyOf(routes);
    }

    /// The settings of a listener that is known to speak HTTP.
    public HttpListenerSettings http() {
        return (HttpListenerSettings) protocol;
    }

    /// The settings of a listener that is known to relay TCP.
    public TcpListenerSettings tcp() {
        return (TcpListenerSettings) protocol;
    }

    /// Returns a copy in which each route with `cluster_of` is replaced by one route for each of `clusters`.
    public ListenerSettings withRoutesFor(Collection<ClusterName> clusters) {
        var all = routes.stream().flatMap(route -> route.forClusters(clusters)).toList();
        return new ListenerSettings(
                name, protocol, address, tls, trustedProxies, tokenRequirement, all, limits, timeouts);
    }

    /// Returns the field of a client's certificate for each attribute that it supplies.
    public Map<String, CertificateField> clientAttributes() {
        return tls == null ? Map.of() : tls.clientAttributes();
    }

    /// Returns whether clients of `route` need a token: always with `cluster_of: token`, and otherwise as the
    /// listener says.
    public TokenRequirement tokenRequirementAt(RoutingRule route) {
        return route.clusterOf() == ClusterOf.TOKEN ? TokenRequirement.REQUIRED : tokenRequirement;
    }

    /// Returns how a reload applies the change from these settings to `next`: at once, to new connections, or
    /// by a new listener.
    public ListenerReload reloadTo(ListenerSettings next) {
        if ((tls == null) != (next.tls == null) || (protocol.spool() == null) != (next.protocol.spool() == null)) {
            return NEW_LISTENER;
        }
        return Difference.between(KEYS, this, next).stream()
                .map(ListenerReload::neededFor)
                .max(Comparator.naturalOrder())
                .orElse(AT_ONCE);
    }

    private static Section<ListenerSettings> allKeys() {
        return Section.selectedBy(
                        ListenerSettings.class,
                        ListenerKind.KEY,
                        listener ->
                                ListenerKind.valueOf(listener.protocol.name().name()))
                .variant(ListenerKind.HTTP, httpKeys(), ListenerKind.GRPC)
                .variant(ListenerKind.TCP, tcpKeys(), ListenerKind.SYSLOG)
                .variant(ListenerKind.UDP, udpKeys(), ListenerKind.FLOW);
    }

    private static Section<ListenerSettings> httpKeys() {
        var tls = ListenerTlsSettings.key(true);
        return COMMON.with(
                SettingSyntax.TCP_ADDRESS.doc(
                        "Where the listener accepts connections. Write an IPv6 address as `[address]:port`. With"
                                + " port 0, the system chooses a port."),
                tls,
                IpRangeListReader.key("trusted_proxies")
                        .tagged(AT_ONCE)
                        .doc("Proxies whose information about the client's address is used: IP addresses, ranges, CIDR"
                                + " blocks."),
                tokenKey(EnumSet.complementOf(EnumSet.of(TokenRequirement.FIRST_LINE)))
                        .check((token, values) -> checkToken(token, values.find(tls), values))
                        .doc("Whether requests need an access token: as_cluster, required (even if the cluster requires"
                                + " none), not_required, or client_certificate (that takes the token's place; needs"
                                + " tls.client_ca_file)."),
                RoutingRule.ROUTES.doc(
                        "The routes that choose a cluster and a service for each request. The first one that"
                                + " matches is used."),
                RoutingRule.TARGET,
                limitsKey(ListenerLimits.HTTP),
                timeoutsKey(ListenerTimeouts.HTTP),
                flat("protocol", HttpListenerSettings.KEYS).check(CopyChecks::check));
    }

    private static Section<ListenerSettings> tcpKeys() {
        var tls = ListenerTlsSettings.key(false);
        var keys = COMMON.with(
                SettingSyntax.TCP_ADDRESS.doc("Where the listener accepts connections, written as for HTTP."),
                tls,
                RoutingRule.ROUTES.doc(
                        "The routes that choose a cluster and a service by the source or the TLS server name. The"
                                + " first one that matches is used."),
                RoutingRule.TARGET,
                TcpListenerSettings.PROXY_PROTOCOL,
                flat("protocol", TcpListenerSettings.KEYS).check(CopyChecks::check),
                tokenKey(EnumSet.allOf(TokenRequirement.class))
                        .check((token, values) -> checkToken(token, values.find(tls), values))
                        .doc("How a client proves that it may connect. With `required`, it sends an HTTP `CONNECT`"
                                + " request with `Proxy-Authorization: Bearer TOKEN` before its data. With"
                                + " `first_line`, it sends the line `Bearer TOKEN`. With `client_certificate`, its"
                                + " certificate takes the token's place. `as_cluster` means `required` if the"
                                + " cluster requires tokens, which is a mistake with `framing` or `tls_passthrough`."),
                limitsKey(ListenerLimits.TCP),
                timeoutsKey(ListenerTimeouts.TCP));
        return keys.derive(
                        "trustedProxies",
                        values -> values.get(TcpListenerSettings.PROXY_PROTOCOL).acceptFrom())
                .getter("proxy_protocol", listener -> new ProxyProtocolSettings(listener.trustedProxies, Send.NONE));
    }

    private static Section<ListenerSettings> udpKeys() {
        var udp = flat("protocol", UdpListenerSettings.KEYS)
                .check(CopyChecks::check)
                .check(UdpListenerSettings::check);
        var keys = COMMON.with(
                SettingSyntax.LISTEN_ADDRESS
                        .required()
                        .check(ConfigUniquenessChecker::checkUdpAddressFree)
                        .doc("Where the listener receives datagrams. `:PORT`, `0.0.0.0` and `[::]` take both IP"
                                + " versions, and a reply then leaves from the"
                                + " address that the Device sent to."),
                tokenKey(EnumSet.of(TokenRequirement.AS_CLUSTER, TokenRequirement.NOT_REQUIRED))
                        .doc("Datagrams carry no token. If the cluster requires tokens, `as_cluster` is a mistake, and"
                                + " the listener has to say `not_required`."),
                RoutingRule.ROUTES.doc(
                        "The routes that choose a cluster and a service by the source. The first one that matches"
                                + " is used."),
                RoutingRule.TARGET,
                udp);
        return keys.fixed("tls", null)
                .fixed("trustedProxies", List.of())
                .derive("limits", values -> values.get(udp).listenerLimits())
                .derive("timeouts", values -> values.get(udp).listenerTimeouts());
    }

    private static Key<TokenRequirement> tokenKey(Set<TokenRequirement> choices) {
        return choice("token", List.copyOf(choices))
                .orElse(TokenRequirement.AS_CLUSTER)
                .in("tokenRequirement")
                .tagged(AT_ONCE);
    }

    private static Key<ListenerLimits> limitsKey(Section<ListenerLimits> keys) {
        return section("limits", keys)
                .check(ListenerSettings::checkLimits)
                .tagged(AT_ONCE)
                .doc("Limits of this listener. Each holds for one gateway.");
    }

    private static Key<ListenerTimeouts> timeoutsKey(Section<ListenerTimeouts> keys) {
        return section("timeouts", keys)
                .tagged(NEW_CONNECTIONS)
                .doc("How long the listener waits for clients and Directors.");
    }

    private static void declare(ListenerName name, Values values) {
        var registry = ConfigUniquenessChecker.of(values);
        registry.checkUnique(values.source(), "name", "listener name", name);
        registry.declare(name);
    }

    /// Adds a mistake if the listener's `token` requires a token with `tls_passthrough`, or a client
    /// certificate without `tls.client_ca_file`.
    ///
    /// @param tls the listener's TLS settings; null if it has none, or they have mistakes
    private static void checkToken(TokenRequirement token, @Nullable ListenerTlsSettings tls, Values values) {
        boolean passthrough = Boolean.TRUE.equals(values.find(TcpListenerSettings.PASSTHROUGH));
        if (passthrough && (token == TokenRequirement.REQUIRED || token == TokenRequirement.FIRST_LINE)) {
            values.mistake(
                    "token",
                    lowerCaseName(token)
                            + " (expected: not_required with tls_passthrough, as the gateway cannot read TLS)");
        }
        boolean withoutClientCa = tls == null ? !values.has("tls") : tls.clientAuthorities() == null;
        if (token == TokenRequirement.CLIENT_CERTIFICATE && withoutClientCa) {
            values.mistake("token", "client_certificate (expected: together with tls.client_ca_file)");
        }
    }

    private static void checkLimits(ListenerLimits limits, Values values) {
        var devices = limits.rates().devices();
        if (devices.isLimited() && values.find(SyslogSettings.FRAMING) == SyslogSettings.Framing.NONE) {
            var key = devices.messages() > 0 ? DeviceRates.MESSAGES : DeviceRates.BYTES;
            values.mistake(
                    "limits", key + " has no effect (expected: together with framing: lf, octet_counted or auto)");
        }
        if (limits.rates().handshakes() > 0 && !values.has("tls")) {
            values.mistake("limits", RateLimitSettings.HANDSHAKES + " has no effect (expected: together with tls)");
        }
    }

    /// Whether the listener lets its clusters decide about tokens although its senders cannot send any. A
    /// cluster that requires tokens then refuses them all.
    public boolean cannotMeetClusterTokens() {
        return tokenRequirement() == TokenRequirement.AS_CLUSTER && !protocol().carriesTokens();
    }
}
