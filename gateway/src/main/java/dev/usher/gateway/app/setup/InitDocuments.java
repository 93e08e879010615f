package dev.usher.gateway.app.setup;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.control.authentication.FirstUserSetup;
import dev.usher.gateway.core.config.listener.ListenerKind;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds the YAML files of `usher init` from its flags: the gateway's file, and with a store the pool's
/// manifest.
///
/// @param certificateFiles an object with `cert_file` and `key_file`
/// @param token the entry for `access.tokens.list`; null if senders present no token
/// @param store the section `store`; null without a store
/// @param passwordHash the hash of the first administrator's password; null without a store
/// @param metricsTokenFile the file with the token for scrapers, which only a gateway with a store gets
record InitDocuments(
        InitFlags flags,
        JsonObject certificateFiles,
        @Nullable JsonObject token,
        @Nullable JsonObject store,
        @Nullable String passwordHash,
        String metricsTokenFile) {

    /// A reference to the file in which Linux keeps the machine's host name. With it, one configuration gives
    /// each machine its own gateway name.
    private static final String HOST_NAME = "${file:/proc/sys/kernel/hostname}";

    private static final String ACCESS_LOG_COMMENT =
            "The gateway logs each request to standard output, unless log.access says otherwise.";

    private static final Map<String, String> COMMENTS = Map.ofEntries(
            Map.entry(
                    "version", "Written by usher init. A running gateway applies most changes of this file by itself."),
            Map.entry(
                    "gateway.name",
                    "Each gateway takes the host name of its machine, so that this file works on all of them."),
            Map.entry("gateway.data_dir", "The gateway keeps its own files here. Paths are relative to this file."),
            Map.entry(
                    "gateway.shutdown",
                    "At a stop, /readyz fails for ready_delay, and then requests get drain_timeout to finish."),
            Map.entry(
                    "store",
                    "All gateways share this database. The key encrypts the private keys in it, so back it up."),
            Map.entry("admin", "This address serves the console, the API and /readyz."),
            Map.entry(
                    "admin.users",
                    "The roles are admin, operator and viewer. usher password makes the hash for another user."),
            Map.entry("metrics", "Prometheus scrapes /metrics here, without TLS, and sends the token in this file."),
            Map.entry("listeners", "Senders connect to these addresses.\n" + ACCESS_LOG_COMMENT),
            Map.entry("listeners.spool", "The spool keeps messages on disk while no Director takes them."),
            Map.entry(
                    "clusters", "The Directors are your collectors. Traffic goes to those that pass the health check."),
            Map.entry("clusters.access.restriction", "Only these addresses, ranges and CIDR blocks may send."));

    /// The text of the gateway's file.
    String gatewayFile() {
        var comments = new HashMap<>(COMMENTS);
        comments.put(
                "clusters.access.tokens",
                "Senders present the token in " + InitCommand.TOKEN + ". This file has only its digest.");
        if (store != null) {
            comments.put(
                    "listeners",
                    "Senders connect to these addresses. With cluster_of, a sender's token or registered Device\nchooses its cluster in the store, so a new cluster needs no change here.\n"
                            + (flags.usesToken() && flags.syslogAddress == null
                                    ? ""
                                    : "The last route of a listener for Devices takes those that are not registered.\n")
                            + ACCESS_LOG_COMMENT);
        }
        return CommentedYaml.format(document(store == null), comments);
    }

    /// The text of the manifest that creates the pool in the store.
    String poolFile() {
        var pool = pool(false);
        // No route names a stored pool, so its health check gives the service its name.
        pool.getJsonObject("health").put("service", flags.gateway.service());
        var authority = flags.gateway.pool.authorityOfDirectors();
        if (authority != null) {
            // A manifest cannot refer to a file here, so it holds the certificates themselves.
            var pem = Pem.format(InitCertificate.read("--to-ca", authority));
            var services = pool.getJsonObject("services");
            services.fieldNames()
                    .forEach(name ->
                            services.getJsonObject(name).getJsonObject("tls").put("ca", pem));
        }
        return "# Written by usher init. usher apply -f creates this pool in the store, or changes it to match.\n"
                + CommentedYaml.format(JsonObject.of("clusters", List.of(pool)), COMMENTS);
    }

    /// Returns the text of the gateway's file with the pool included, even if the pool belongs in the store, so
    /// that parsing it once checks the flags of both.
    String gatewayFileWithPool() {
        return CommentedYaml.format(document(true), Map.of());
    }

    private JsonObject document(boolean withPool) {
        var spool = flags.gateway.spoolFolder();
        var gateway = new JsonObject()
                .put("name", store == null ? null : HOST_NAME)
                .put("data_dir", spool == null ? "data" : flags.pathInFile(spool))
                .put("shutdown", JsonObject.of("ready_delay", "5s", "drain_timeout", "30s"));
        return GatewayFlags.withoutNulls(new JsonObject()
                .put("version", 1)
                .put("gateway", GatewayFlags.withoutNulls(gateway))
                .put("store", store)
                .put("admin", admin())
                .put("metrics", store == null ? null : metrics())
                .put("listeners", listeners())
                .put("clusters", withPool ? List.of(pool(true)) : null));
    }

    private JsonObject metrics() {
        return JsonObject.of("address", ":9464", "token_file", metricsTokenFile);
    }

    private JsonObject admin() {
        var address =
                Objects.requireNonNullElse(flags.gateway.adminAddress(), store == null ? "127.0.0.1:8480" : ":8480");
        var admin = JsonObject.of("address", address);
        if (flags.adminHasTls()) {
            admin.put("tls", certificateFiles);
        }
        if (passwordHash != null) {
            var user = JsonObject.of(
                    "email", FirstUserSetup.EMAIL, "password_hash", passwordHash, "permissions", List.of("admin"));
            admin.put("users", List.of(user));
        }
        return admin;
    }

    private List<JsonObject> listeners() {
        var gateway = flags.gateway;
        var main = gateway.listener();
        if (flags.listenerHasTls()) {
            main.put("tls", gateway.tls(certificateFiles, flags::pathInFile));
        }
        var listeners = new ArrayList<>(List.of(main));
        if (flags.usesToken()) {
            main.put("name", "agents").mergeIn(gateway.routes(clusterOf("token")));
        } else {
            completeForDevices(main);
        }
        // A UDP listener would let a Device send without the certificate that --tls-client-ca demands.
        if (gateway.protocol == ListenerKind.SYSLOG && gateway.clientAuthority == null) {
            main.put("name", "syslog-tcp");
            listeners.add(syslogByUdp(flags.syslogUdpAddress, main));
        }
        if (flags.syslogAddress != null) {
            var address = GatewayFlags.withHost(flags.syslogAddress);
            var byTcp = JsonObject.of(
                    "name", "syslog-tcp", "address", address, "protocol", "syslog", "director_protocol", "otlp_http");
            listeners.add(completeForDevices(byTcp));
            listeners.add(syslogByUdp(address, byTcp));
        }
        return listeners;
    }

    /// Returns the settings of a UDP listener for syslog, whose messages reach the Directors in the same way as
    /// those of the listener `byTcp`.
    private JsonObject syslogByUdp(String address, JsonObject byTcp) {
        var listener = JsonObject.of("name", "syslog-udp", "address", address, "protocol", "udp")
                .put("director_protocol", byTcp.getString("director_protocol", "tcp"));
        var framing = byTcp.getString("director_framing");
        // A datagram has no framing that could be kept.
        if (framing != null && !TypedText.keyword(framing).equals("as_received")) {
            listener.put("director_framing", framing);
        }
        return completeForDevices(listener);
    }

    /// Completes a listener whose senders present no token, and returns it. It adds the target, a spool unless
    /// `--protocol` is `tcp`, and `token: not_required` if the gateway has a token or a store.
    private JsonObject completeForDevices(JsonObject listener) {
        if (flags.usesToken() || store != null) {
            listener.put("token", "not_required");
        }
        if (flags.gateway.protocol != ListenerKind.TCP) {
            listener.put("spool", flags.gateway.spool.settings());
        }
        var service = flags.gateway.service();
        var pool = JsonObject.of("target", JsonObject.of("cluster", PoolFlags.NAME.value(), "service", service));
        if (store == null) {
            return listener.mergeIn(pool);
        }
        // The last route takes the Devices that are not registered.
        var registered = JsonObject.of("target", clusterOf("device").put("service", service));
        return listener.put("routes", List.of(registered, pool));
    }

    /// Returns the part of a target that chooses its cluster: `cluster_of` with a store, and the pool's name
    /// without one.
    ///
    /// @param sender the value of `cluster_of`: `token` or `device`
    private JsonObject clusterOf(String sender) {
        return store == null ? JsonObject.of("cluster", PoolFlags.NAME.value()) : JsonObject.of("cluster_of", sender);
    }

    private JsonObject pool(boolean listsToken) {
        var pool = flags.gateway.pool.settings(flags.gateway.service(), flags::pathInFile);
        if (token != null) {
            var tokens = JsonObject.of("enabled", true);
            var access = pool.getJsonObject("access", new JsonObject());
            pool.put("access", access.put("tokens", listsToken ? tokens.put("list", List.of(token)) : tokens));
        }
        return pool;
    }
}
