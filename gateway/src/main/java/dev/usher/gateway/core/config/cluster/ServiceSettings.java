package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How gateways speak to one service of a cluster's Directors.
///
/// @param tls null for plain connections
/// @param pathPrefix null for none
public record ServiceSettings(
        Protocol protocol,
        @Nullable Tls tls,
        HeaderSettings headers,
        @Nullable PathPrefix pathPrefix,
        ServiceQuery query,
        DirectorHost host,
        TraceSettings traces,
        Compression compression) {

    /// The version of HTTP for requests to Directors. Requests for a WebSocket always use HTTP/1.1.
    public enum Protocol {
        /// HTTP/2 for gRPC, and HTTP/1.1 for all other requests.
        AUTO,
        HTTP1,
        /// HTTP/2 without TLS.
        H2C,
        /// HTTP/2 with TLS.
        H2
    }

    /// The compression of the OTLP exports that the gateway builds from syslog messages.
    public enum Compression {
        NONE,
        GZIP
    }

    /// How the Directors' certificates are verified.
    ///
    /// @param authorities PEM of the certificate authorities to trust; empty for those of the system
    /// @param serverName the name that each certificate must have; empty for the service's fixed `host`, or
    ///     else the Director's address
    public record Tls(String authorities, String serverName) {}

    /// The keys of a service's section `tls`, as they are written in the configuration.
    private record TlsSection(boolean enabled, String ca, String serverName) {

        static TlsSection of(@Nullable Tls tls) {
            return tls == null ? new TlsSection(false, "", "") : new TlsSection(true, tls.authorities, tls.serverName);
        }

        @Nullable
        Tls toTls() {
            return enabled ? new Tls(ca, serverName) : null;
        }
    }

    private static final Key<Protocol> PROTOCOL = Keys.choice("protocol", Protocol.AUTO)
            .doc("http1, h2c (HTTP/2 without TLS), h2 (HTTP/2 with TLS), or auto: HTTP/2 for gRPC,"
                    + " HTTP/1.1 for everything else.");

    private static final Key<Boolean> TLS_ENABLED = Keys.bool("enabled")
            .orElse("`true` with `protocol: h2`, else `false`", values -> values.get(PROTOCOL) == Protocol.H2)
            .check(ServiceSettings::checkTls)
            .doc("Whether TLS is used. With protocols other than `h2`, this key must be written if `ca`"
                    + " or `server_name` is; with `false`, those are ignored.");

    private static final Section<TlsSection> TLS_KEYS = Section.of(
            TlsSection.class,
            TLS_ENABLED,
            withTls(new Key<>("ca", Keys.text(ConfigSection.SECRET_EXPECTED), ServiceSettings::readAuthorities))
                    .doc("PEM, at most 10 certificates. The authorities that signed the Directors' certificates."
                            + " If left out, those that the operating system's Java trusts."),
            withTls(Keys.value("server_name", HostSyntax.EXPECTED, HostSyntax::parse))
                    .doc(
                            "The name that each Director's certificate must have. If left out, a fixed `host`, or else the Director's address."));

    private static final Key<TlsSection> TLS = Keys.section("tls", TLS_KEYS)
            .doc("TLS from the gateway to this service. If it is left out, TLS is used only with the"
                    + " protocol `h2`.");

    private static final Key<HeaderSettings> HEADERS = Keys.section("headers", HeaderSettings.KEYS)
            .orElse(HeaderSettings.NONE)
            .map(given -> given, held -> held.equals(HeaderSettings.NONE) ? null : held)
            .doc("Request headers that the gateway sets or removes; [docs/traffic/identity.md](../traffic/identity.md)"
                    + " explains them.");

    private static final Key<PathPrefix> PATH_PREFIX = new Key<PathPrefix>(
                    "path_prefix", Keys.text(PathPrefix.EXPECTED), ServiceSettings::readPrefix)
            .doc("Is put before the path of each request, except that of a gRPC call. A segment such as `{tenant}`"
                    + " stands for that attribute of the request's token. A Director's URL with a path sets it too.");

    private static final Key<DirectorHost> HOST = Keys.value("host", DirectorHost.EXPECTED, DirectorHost::parse)
            .orElse(new DirectorHost.OfSender())
            .map(given -> given, held -> held instanceof DirectorHost.OfSender ? null : held)
            .defaultNote("`director` if a Director's URL has a path, else `sender`")
            .doc("The `Host` that Directors get: the `sender`'s, each `director`'s own name, or a fixed name, which is"
                    + " then also the default of `tls.server_name`.");

    private static final Key<TraceSettings> TRACES = Keys.section("traces", TraceSettings.KEYS)
            .orElse(TraceSettings.DEFAULT)
            .map(given -> given, held -> held.equals(TraceSettings.DEFAULT) ? null : held)
            .doc(
                    "With `hash_on: trace_id` or `resource`, the limits of the OTLP exports that are split, of any signal, and of their parts.");

    private static final Key<Compression> COMPRESSION = Keys.choice("compression", Compression.NONE)
            .map(given -> given, held -> held == Compression.NONE ? null : held)
            .doc("Compresses the exports of listeners with `director_protocol: otlp_http`. Requests of senders keep"
                    + " their own encoding.");

    static final Section<ServiceSettings> KEYS = Section.of(
                    ServiceSettings.class,
                    PROTOCOL,
                    TLS,
                    HEADERS,
                    PATH_PREFIX,
                    ServiceQuery.KEY,
                    HOST,
                    TRACES,
                    COMPRESSION)
            .derive("tls", values -> values.get(TLS).toTls())
            .getter("tls", service -> TlsSection.of(service.tls));

    public static final ServiceSettings DEFAULT = KEYS.defaults();

    /// Creates settings that configure no headers, and keep the sender's path and host.
    public ServiceSettings(Protocol protocol, @Nullable Tls tls) {
        this(protocol, tls, HeaderSettings.NONE);
    }

    /// Creates settings that keep the sender's path and host, with the default limits for split exports and no
    /// compression.
    public ServiceSettings(Protocol protocol, @Nullable Tls tls, HeaderSettings headers) {
        this(
                protocol,
                tls,
                headers,
                null,
                ServiceQuery.NONE,
                new DirectorHost.OfSender(),
                TraceSettings.DEFAULT,
                Compression.NONE);
    }

    ServiceSettings withHeaders(HeaderSettings next) {
        return new ServiceSettings(protocol, tls, next, pathPrefix, query, host, traces, compression);
    }

    ServiceSettings withTls(Tls next) {
        return new ServiceSettings(protocol, next, headers, pathPrefix, query, host, traces, compression);
    }

    ServiceSettings withPathAndHost(PathPrefix nextPrefix, DirectorHost nextHost) {
        return new ServiceSettings(protocol, tls, headers, nextPrefix, query, nextHost, traces, compression);
    }

    /// Returns the TLS settings for connections to Directors, or null for plain connections. If they have no
    /// server name and the service has a fixed `host`, that host becomes the server name.
    public @Nullable Tls tlsInForce() {
        return tls != null && tls.serverName.isEmpty() && host instanceof DirectorHost.Fixed(var name, var _)
                ? new Tls(tls.authorities, name)
                : tls;
    }

    /// Reads the path prefix at `key`. Returns null if it is missing or invalid, or if it is `/`, which is
    /// valid and stands for no prefix.
    private static @Nullable PathPrefix readPrefix(Values values, String key) {
        var prefix =
                values.source().freeText(key, PathPrefix.EXPECTED, text -> Optional.ofNullable(PathPrefix.parse(text)));
        return prefix == null ? null : prefix.orElse(null);
    }

    /// Returns a variant of `key` that is read only if TLS is enabled. Without TLS, the key is still known, but
    /// its value is ignored.
    private static Key<String> withTls(Key<String> key) {
        return ClusterKeys.orEmpty(key.onlyIf(values -> values.has(key.name()) && values.get(TLS_ENABLED), null))
                .removable();
    }

    /// Reports a mistake if `tls.enabled` contradicts the protocol, or if `ca` or `server_name` is written
    /// while TLS is off only by default. Those two keys are ignored only with an explicit `enabled: false`.
    private static void checkTls(boolean enabled, Values values) {
        var protocol = values.get(PROTOCOL);
        if (enabled && protocol == Protocol.H2C) {
            values.mistake("enabled", "true (expected: false with protocol: h2c; h2 is HTTP/2 with TLS)");
        }
        if (!enabled && protocol == Protocol.H2) {
            values.mistake("enabled", "false (expected: true with protocol: h2; h2c is HTTP/2 without TLS)");
        }
        if (!enabled && !values.has("enabled") && (values.has("ca") || values.has("server_name"))) {
            var forTls = protocol == Protocol.H2C ? "protocol: h2" : "true";
            values.mistake(
                    "enabled", "missing (expected: " + forTls + " to use ca and server_name, or false for plaintext)");
        }
    }

    static @Nullable String readAuthorities(Values values, String key) {
        var text = values.source().optionalPem(key);
        try {
            return text == null ? null : Pem.format(Pem.parse(text.reveal()));
        } catch (IllegalArgumentException problem) {
            values.mistake(key, String.valueOf(problem.getMessage()));
            return null;
        }
    }
}
