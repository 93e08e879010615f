package dev.usher.gateway.app.setup;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.core.config.cluster.DirectorAddress;
import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags that describe the pool: its Directors, their health checks, and who may send to them.
final class PoolFlags {
    static final ClusterName NAME = new ClusterName("collectors");

    /// The name of the pool's service for OTLP by gRPC, which exists only with `--otlp-grpc-port`.
    static final String GRPC_SERVICE = "otlp_grpc";

    private static final int OTLP_HTTP_PORT = 4318;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--to",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "HOST:PORT",
            description = "The Directors, 1 to " + PoolKeys.SIZE_MAX
                    + "; also as http:// or https:// URLs, whose path is put before that of each request.")
    private List<String> directors = new ArrayList<>();

    @Option(
            names = "--discover",
            paramLabel = "NAME",
            description = "In place of --to: finds the Directors in DNS, by the addresses of NAME:PORT, or by the SRV"
                    + " records of a name that begins with _.")
    private @Nullable String discover;

    @Option(
            names = "--otlp-grpc-port",
            paramLabel = "PORT",
            description = "Sends gRPC calls to this port of the Directors, and other requests to the port in --to."
                    + " Default: 4317 if that port is 4318.")
    @Nullable
    Integer grpcPort;

    @Option(
            names = "--allow",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "SOURCE",
            description = "Admits only this address, range or CIDR; may be repeated.")
    @Nullable
    List<String> sources;

    @Mixin
    private DirectorServiceFlags to = new DirectorServiceFlags();

    @Option(
            names = "--hash-on",
            paramLabel = "KEY",
            description =
                    "Keeps each source, token, header:NAME, trace_id, resource or resource:NAME[,NAME] at one Director.")
    @Nullable
    String hashOn;

    @Option(
            names = "--health-check",
            paramLabel = "KIND",
            description = "How Directors are checked: tcp (default), http, grpc or none.")
    private @Nullable String healthCheck;

    @Option(
            names = "--health-path",
            paramLabel = "PATH",
            description = "Checks Directors by an HTTP request for this path.")
    private @Nullable String healthPath;

    @Option(
            names = "--health-port",
            paramLabel = "PORT",
            description = "The TCP port at which Directors are checked. Default: that of --to.")
    private @Nullable Integer healthPort;

    boolean hasDirectors() {
        return !directors.isEmpty() || discover != null;
    }

    boolean hasUrls() {
        return directors.stream().anyMatch(url -> DirectorAddress.forbidsTls(url) || DirectorAddress.needsTls(url));
    }

    /// Whether all Directors of `--to`, or the name in `--discover`, have port 4318, which is registered for
    /// OTLP by HTTP.
    boolean hasOtlpHttpPort() {
        if (discover != null) {
            return hasPort(OTLP_HTTP_PORT);
        }
        return addresses().stream().allMatch(address -> address.port() == OTLP_HTTP_PORT);
    }

    /// Whether at least one Director of `--to`, or the name in `--discover`, is written with `port`.
    boolean hasPort(int port) {
        return discover != null
                ? TypedText.strip(discover).endsWith(":" + port)
                : addresses().stream().anyMatch(address -> address.port() == port);
    }

    private boolean checksNothing() {
        return healthCheck != null && TypedText.keyword(healthCheck).equals("none");
    }

    boolean connectsWithTls() {
        return to.connectsWithTls(directors);
    }

    /// Returns the file of `--to-ca`, with the authorities of the Directors' certificates, or null without that
    /// flag.
    @Nullable
    Path authorityOfDirectors() {
        return to.authority;
    }

    boolean setsHeaders() {
        return to.setsHeaders();
    }

    /// Returns the name, for an error message, of the first given setting that applies only to HTTP requests: a
    /// path in `--to`, `--to-host` or `--to-header`. Returns null if none is given.
    @Nullable
    String serviceFlagForRequests() {
        return to.firstHttpOnlyFlag(directors);
    }

    /// Throws an `IllegalArgumentException` if the pool's flags contradict each other, or if `--otlp-grpc-port`
    /// is out of range.
    void check() {
        if (discover != null && !directors.isEmpty()) {
            throw new IllegalArgumentException("--discover: " + discover + " with --to (expected: only one of them)");
        }
        if (checksNothing() && (healthPath != null || healthPort != null)) {
            throw new IllegalArgumentException(
                    "--health-check: none (expected: another check with --health-path or --health-port)");
        }
        if (directors.stream().anyMatch(DirectorAddress::forbidsTls) && connectsWithTls()) {
            throw new IllegalArgumentException("--to: http:// with TLS (expected: TLS to all Directors or to none)");
        }
        if (grpcPort != null && (grpcPort < 1 || grpcPort > PORT_MAX)) {
            throw new IllegalArgumentException("--otlp-grpc-port: " + grpcPort + " (expected: 1.." + PORT_MAX + ")");
        }
    }

    /// Returns the pool's section of the configuration file, as the flags describe it.
    ///
    /// @param service the name of the service that has the ports of `--to` or `--discover`
    /// @param paths a function that turns a file's path into its text in the configuration file
    JsonObject settings(String service, Function<Path, String> paths) {
        var check = Objects.requireNonNullElse(healthCheck, healthPath == null ? "tcp" : "http");
        var health = JsonObject.of(
                "check", check, "path", healthPath, "port", healthPort, "service", grpcPort == null ? null : service);
        var pool = JsonObject.of("name", NAME.value(), "type", "pool");
        if (discover == null) {
            pool.put(
                    "directors",
                    addresses().stream().map(each -> entry(each, service)).toList());
        }
        pool.put("health", GatewayFlags.withoutNulls(health));
        if (discover != null) {
            pool.put("discover", discovery(TypedText.strip(discover), service));
        }
        if (sources != null) {
            pool.put("access", JsonObject.of("restriction", JsonObject.of("enabled", true, "sources", sources)));
        }
        if (hashOn != null) {
            pool.put("balancing", JsonObject.of("policy", "consistent_hash", "hash_on", hashOn));
        }
        var settings = to.settings(directors, paths);
        if (!settings.isEmpty()) {
            var services = JsonObject.of(service, settings);
            if (grpcPort != null) {
                // The path of a gRPC call names its method, so it takes no prefix.
                services.put(
                        GRPC_SERVICE, GatewayFlags.withoutNulls(settings.copy().putNull("path_prefix")));
            }
            pool.put("services", services);
        }
        return pool;
    }

    /// Returns one Director's entry in the configuration file: the text `host:port`, or with `--otlp-grpc-port`
    /// an object with its name, its address and both ports.
    private Object entry(HostAndPort address, String service) {
        return grpcPort == null
                ? address.toString()
                : JsonObject.of(
                        "name",
                        PoolKeys.director(NAME, address, ServiceName.DEFAULT)
                                .name()
                                .value(),
                        "address",
                        address.host(),
                        "services",
                        ports(service, address.port()));
    }

    private JsonObject ports(String service, int port) {
        return GatewayFlags.withoutNulls(JsonObject.of(service, port, GRPC_SERVICE, grpcPort));
    }

    private JsonObject discovery(String name, String service) {
        if (name.startsWith("_")) {
            var bySrv = JsonObject.of("srv", name, "service", service);
            return grpcPort == null ? bySrv : bySrv.put("services", JsonObject.of(GRPC_SERVICE, grpcPort));
        }
        try {
            var address = DirectorAddress.parseHostAndPort(name);
            return JsonObject.of("dns", address.host(), "services", ports(service, address.port()));
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException(
                    "--discover: " + name + " (expected: NAME:PORT, or an SRV name such as _otlp._tcp.example.com)",
                    problem);
        }
    }

    private List<HostAndPort> addresses() {
        var seen = new HashSet<DirectorName>();
        return directors.stream()
                .map(TypedText::strip)
                .map(text -> address(text, seen))
                .toList();
    }

    private static HostAndPort address(String text, Set<DirectorName> seen) {
        try {
            DirectorAddress.requireNoSecret(text);
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException("--to: " + problem.getMessage(), problem);
        }
        HostAndPort address;
        DirectorName name;
        try {
            address = DirectorAddress.parse(text);
            name = PoolKeys.director(NAME, address, ServiceName.DEFAULT).name();
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException(
                    "--to: " + text + " (expected: " + DirectorAddress.EXPECTED + ")", problem);
        }
        if (!seen.add(name)) {
            throw new IllegalArgumentException(
                    "--to: " + text + " (expected: each Director once; the list has " + address + " already)");
        }
        return address;
    }
}
