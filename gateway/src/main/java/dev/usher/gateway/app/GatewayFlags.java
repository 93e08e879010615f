package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.JsonToYaml;
import dev.usher.gateway.app.cli.TypedArguments;
import dev.usher.gateway.core.config.GatewayConfiguration;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags of `usher gateway` that stand for a file with one listener and one pool. The file's reader checks them.
final class GatewayFlags {
    private static final ClusterName POOL = new ClusterName("collectors");

    /// The flag behind each part of a key path.
    private static final Map<String, String> FLAGS = Map.of(
            "admin.address",
            "--admin",
            "listeners[0].address",
            "--listen",
            "cert_file",
            "--tls-certificate",
            "key_file",
            "--tls-key",
            "client_ca_file",
            "--tls-client-ca",
            "tls.ca",
            "--to-ca",
            "sources",
            "--allow",
            "health.path",
            "--health-path",
            "health.check",
            "--health-check",
            "services.health",
            "--health-port");

    enum Protocol {
        HTTP,
        GRPC,
        TCP,
        SYSLOG,
        UDP,
        FLOW
    }

    enum DirectorProtocol {
        UDP,
        TCP
    }

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "Without FILE: where to accept traffic, as HOST:PORT, :PORT or PORT.")
    private @Nullable String listen;

    @Option(
            names = "--to",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "HOST:PORT",
            description =
                    "Without FILE: the Directors, 1 to " + PoolKeys.SIZE_MAX + "; also as http:// or https:// URLs.")
    private List<String> directors = new ArrayList<>();

    @Option(
            names = "--protocol",
            paramLabel = "PROTOCOL",
            description = "http (default) or grpc, which are the same; tcp; syslog by TCP; udp; or flow for NetFlow,"
                    + " IPFIX and sFlow.")
    private Protocol protocol = Protocol.HTTP;

    @Option(
            names = "--director-protocol",
            paramLabel = "PROTOCOL",
            description = "With --protocol udp: udp (default), or tcp to send each datagram on as a syslog line.")
    private @Nullable DirectorProtocol directorProtocol;

    @Option(
            names = "--allow",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "SOURCE",
            description = "Admits only this address, range or CIDR; may be repeated.")
    private @Nullable List<String> sources;

    @Option(
            names = {"--tls-certificate", "--tls-cert"},
            paramLabel = "FILE",
            description = "The listener's certificate, in PEM.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The certificate's private key.")
    private @Nullable Path key;

    @Option(
            names = "--tls-client-ca",
            paramLabel = "FILE",
            description = "Admits only senders with a certificate of this authority.")
    private @Nullable Path clientAuthority;

    @Option(names = "--to-tls", description = "Connects to the Directors with TLS.")
    private boolean directorsUseTls;

    @Option(names = "--to-ca", paramLabel = "FILE", description = "The same, and trusts only this authority.")
    private @Nullable Path directorAuthority;

    @Option(names = "--health-check", paramLabel = "KIND", description = "tcp (default), http or grpc.")
    private @Nullable String healthCheck;

    @Option(names = "--health-path", paramLabel = "PATH", description = "Checks by an HTTP request for this path.")
    private @Nullable String healthPath;

    @Option(
            names = "--health-port",
            paramLabel = "PORT",
            description = "The TCP port that is checked. Default: that of --to.")
    private @Nullable Integer healthPort;

    @Option(
            names = "--admin",
            paramLabel = "ADDRESS",
            description = "Serves /metrics and /readyz. Default: 127.0.0.1:8480.")
    private @Nullable String admin;

    @Option(names = "--print", description = "Prints the file that these flags stand for, and starts nothing.")
    boolean print;

    /// The equivalent file, whose paths are absolute. No load balancer watches `/readyz`, so Ctrl-C does not wait.
    ///
    /// @throws IllegalArgumentException with the flags that are wrong
    String yaml() {
        checkCombination();
        var yaml = JsonToYaml.convert(withoutNulls(JsonObject.of(
                "version",
                1,
                "gateway",
                JsonObject.of("shutdown", JsonObject.of("ready_delay", "0s")),
                "admin",
                admin == null ? null : JsonObject.of("address", admin),
                "listeners",
                List.of(listener()),
                "clusters",
                List.of(pool()))));
        try {
            GatewayConfiguration.parse("flags", yaml, Path.of(""), System::getenv);
            return yaml;
        } catch (ConfigException problem) {
            throw new IllegalArgumentException(describe(problem), problem);
        }
    }

    /// The mistakes of the equivalent file, by their flags.
    static String describe(ConfigException problem) {
        return problem.mistakes().stream()
                .map(mistake -> flagOf(mistake.path()) + ": " + mistake.problem())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /// Puts the flags in place of the keys of addresses.
    static String withFlags(String problem) {
        return problem.replace("admin.address", "--admin").replace("listeners[0].address", "--listen");
    }

    /// Whether the health checks connect to a port at which the Directors may take only datagrams.
    boolean checksUdpPortByTcp() {
        return sendsDatagrams() && healthPort == null;
    }

    private boolean sendsDatagrams() {
        return isUdp() && directorProtocol != DirectorProtocol.TCP;
    }

    private boolean isUdp() {
        return protocol == Protocol.UDP || protocol == Protocol.FLOW;
    }

    private boolean listensWithTls() {
        return certificate != null || key != null || clientAuthority != null;
    }

    private boolean connectsWithTls() {
        return directorsUseTls
                || directorAuthority != null
                || directors.stream().anyMatch(DirectorAddress::needsTls);
    }

    private void checkCombination() {
        if (listen == null || directors.isEmpty()) {
            throw new IllegalArgumentException("missing: FILE, or both --listen and --to");
        }
        if (directors.stream().anyMatch(DirectorAddress::forbidsTls) && connectsWithTls()) {
            throw new IllegalArgumentException("--to: http:// with TLS (expected: TLS to all Directors or to none)");
        }
        if (directorProtocol != null && protocol != Protocol.UDP) {
            throw new IllegalArgumentException(
                    "--protocol: " + service() + " (expected: udp with --director-protocol)");
        }
        if ((isUdp() && listensWithTls()) || (sendsDatagrams() && connectsWithTls())) {
            throw new IllegalArgumentException(
                    "--protocol: " + service() + " with a TLS flag (expected: no TLS with datagrams)");
        }
    }

    private static String flagOf(String path) {
        return FLAGS.entrySet().stream()
                .filter(flag -> path.contains(flag.getKey()))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(path.contains("directors") ? "--to" : path);
    }

    private String service() {
        return protocol.name().toLowerCase(Locale.ROOT);
    }

    private JsonObject listener() {
        var address = TypedText.strip(Objects.requireNonNull(listen)).replaceFirst("^\\d+$", ":$0");
        var listener = JsonObject.of("name", service(), "address", address)
                .mergeIn(
                        switch (protocol) {
                            case HTTP, GRPC -> JsonObject.of("protocol", "http");
                            case TCP, UDP -> JsonObject.of("protocol", service());
                            case SYSLOG -> JsonObject.of("protocol", "tcp", "framing", "auto");
                            case FLOW -> JsonObject.of("protocol", "udp", "flow", "auto");
                        });
        if (directorProtocol == DirectorProtocol.TCP) {
            listener.put("director_protocol", "tcp");
        }
        if (listensWithTls()) {
            var files = JsonObject.of("cert_file", absolute(certificate), "key_file", absolute(key));
            listener.put(
                    "tls",
                    withoutNulls(JsonObject.of(
                            "certificates", List.of(files), "client_ca_file", absolute(clientAuthority))));
        }
        return listener.put("target", JsonObject.of("cluster", POOL.value(), "service", service()));
    }

    private JsonObject pool() {
        var check = Objects.requireNonNullElse(healthCheck, healthPath == null ? "tcp" : "http");
        var seen = new HashSet<DirectorName>();
        var pool = JsonObject.of("name", POOL.value(), "type", "pool")
                .put(
                        "directors",
                        directors.stream()
                                .map(TypedText::strip)
                                .map(text -> director(text, seen))
                                .toList())
                .put(
                        "health",
                        withoutNulls(JsonObject.of(
                                "check", check, "path", healthPath, "service", healthPort == null ? null : "health")));
        if (sources != null) {
            pool.put("access", JsonObject.of("restriction", JsonObject.of("enabled", true, "sources", sources)));
        }
        if (connectsWithTls()) {
            var authority = directorAuthority == null ? null : "${file:" + absolute(directorAuthority) + "}";
            var tls = withoutNulls(JsonObject.of("enabled", true, "ca", authority));
            pool.put("services", JsonObject.of(service(), JsonObject.of("tls", tls)));
        }
        return pool;
    }

    /// The short form has no place for a second port.
    private Object director(String text, Set<DirectorName> seen) {
        try {
            DirectorAddress.requireOnlyAddress(text);
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException("--to: " + problem.getMessage(), problem);
        }
        HostAndPort address;
        DirectorName name;
        try {
            address = DirectorAddress.parse(text);
            name = PoolKeys.director(POOL, address, ServiceName.DEFAULT).name();
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException(
                    "--to: " + text + " (expected: " + DirectorAddress.EXPECTED + ")", problem);
        }
        if (!seen.add(name)) {
            throw new IllegalArgumentException(
                    "--to: " + text + " (expected: each Director once; the list has " + address + " already)");
        }
        return healthPort == null
                ? address.toString()
                : JsonObject.of("name", name.value(), "address", address.host())
                        .put("services", JsonObject.of(service(), address.port(), "health", healthPort));
    }

    private static @Nullable String absolute(@Nullable Path file) {
        return file == null ? null : file.toAbsolutePath().toString();
    }

    private static JsonObject withoutNulls(JsonObject object) {
        object.getMap().values().removeIf(Objects::isNull);
        return object;
    }
}
