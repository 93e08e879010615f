package dev.usher.gateway.app.setup;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.ScalarParser;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.app.cli.base.JsonToYaml;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.ListenerKind;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The flags of `usher gateway` and `usher init` that stand for a file with one listener and one pool. The file's
/// reader checks their values.
public final class GatewayFlags {
    static final String OTLP_GRPC = "otlp_grpc";
    static final int OTLP_GRPC_PORT = 4317;

    /// Maps a part of a key path in the configuration file to the flag that sets that key, so that mistakes can
    /// name the flag.
    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("admin.address", "--admin"),
            Map.entry("listeners[0].address", "--listen"),
            Map.entry("cert_file", "--tls-certificate"),
            Map.entry("key_file", "--tls-key"),
            Map.entry("client_ca_file", "--tls-client-ca"),
            Map.entry("tls.ca", "--to-ca"),
            Map.entry("tls.server_name", "--to-server-name"),
            Map.entry(".host", "--to-host"),
            Map.entry("headers.set", "--to-header"),
            Map.entry("path_prefix", "--to"),
            Map.entry("match.path_prefix", "--path-prefix"),
            Map.entry("match.ingest", "--ingest"),
            Map.entry("director_framing", "--director-framing"),
            Map.entry("director_protocol", "--director-protocol"),
            Map.entry("listeners[0].target", "--to"),
            Map.entry("hash_on", "--hash-on"),
            Map.entry("sources", "--allow"),
            Map.entry("health.path", "--health-path"),
            Map.entry("health.check", "--health-check"),
            Map.entry("health.port", "--health-port"),
            Map.entry("discover", "--discover"),
            Map.entry("timeouts.response", "--response-timeout"),
            Map.entry("spool.size", "--spool-size"),
            Map.entry("data_dir", "--spool"),
            Map.entry("store.url", "--store"),
            Map.entry("source_address", "--source-address"));

    /// Parses the value of `--director-protocol` in the same way as the configuration file does.
    static final class DirectorProtocolWord implements ITypeConverter<DirectorProtocol> {
        @Override
        public DirectorProtocol convert(String text) {
            try {
                return ScalarParser.constant(List.of(DirectorProtocol.values())).apply(text);
            } catch (IllegalArgumentException _) {
                throw new TypeConversionException(
                        text + " (expected: udp, tcp, or otlp_http for the Directors' OTLP/HTTP port)");
            }
        }
    }

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "Where to accept traffic, as HOST:PORT, :PORT or PORT.")
    @Nullable
    String listen;

    @Option(
            names = "--protocol",
            paramLabel = "PROTOCOL",
            description = "What senders speak: http (default) or grpc, which are the same; tcp; syslog by TCP;"
                    + " udp; or flow for NetFlow, IPFIX and sFlow.")
    ListenerKind protocol = ListenerKind.HTTP;

    @Option(
            names = "--director-protocol",
            converter = DirectorProtocolWord.class,
            paramLabel = "PROTOCOL",
            description = "How Directors get the messages of --protocol syslog or udp: otlp_http as OTLP logs, tcp as"
                    + " syslog lines, or udp (only for UDP senders). Default: as they came.")
    @Nullable
    DirectorProtocol directorProtocol;

    @Option(
            names = "--director-framing",
            paramLabel = "FRAMING",
            description = "How Directors get syslog by TCP: lf (default for UDP senders), octet_counted, nul, or"
                    + " as_received (only for TCP senders, and their default).")
    private @Nullable String directorFraming;

    @Option(
            names = "--source-address",
            paramLabel = "MODE",
            description = "Required with --protocol flow: how Directors learn each exporter's address, transparent or"
                    + " proxy_v2; or none for a single exporter.")
    private @Nullable String sourceAddress;

    @Mixin
    RouteFlags paths = new RouteFlags();

    @Option(
            names = {"--tls-certificate", "--tls-cert"},
            paramLabel = "FILE",
            description = "The listener's certificate, in PEM.")
    @Nullable
    Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key of --tls-certificate.")
    @Nullable
    Path key;

    @Option(
            names = "--tls-client-ca",
            paramLabel = "FILE",
            description = "Admits only senders with a certificate of this authority.")
    @Nullable
    Path clientAuthority;

    @Mixin
    PoolFlags pool = new PoolFlags();

    @Mixin
    SpoolFlags spool = new SpoolFlags();

    @Option(
            names = "--response-timeout",
            paramLabel = "TIME",
            description = "How long a Director may take to begin an HTTP or gRPC response. Default: 60s.")
    private @Nullable Duration responseTimeout;

    @Option(
            names = "--admin",
            paramLabel = "ADDRESS",
            description = "Serves the console, /metrics and /readyz. Default: 127.0.0.1:8480.")
    private @Nullable String admin;

    /// Returns the configuration file that is equivalent to the flags, with absolute paths. It sets
    /// `ready_delay` to 0, as no load balancer watches `/readyz`, so Ctrl-C does not wait.
    ///
    /// @throws IllegalArgumentException with the flags that are wrong
    public String yaml() {
        if (listen == null || !pool.hasDirectors()) {
            throw new IllegalArgumentException("missing: FILE, or both --listen and --to (or --discover)");
        }
        checkCombination(listensWithTls());
        // Any header may be a credential, whatever its name.
        boolean takesRequests = protocol == ListenerKind.HTTP || protocol == ListenerKind.GRPC;
        if (paths.firstGiven() != null || (takesRequests && pool.setsHeaders())) {
            defaultToSendOnly();
        }
        chooseGrpcPort();
        boolean namesSpool = spool.hasPlace() || spool.hasSize();
        if (namesSpool && !isUdp() && protocol != ListenerKind.SYSLOG) {
            throw new IllegalArgumentException("--protocol: %s (expected: syslog, udp or flow with %s)"
                    .formatted(service(), spool.hasPlace() ? "--spool" : "--spool-size"));
        }
        Function<Path, String> absolute = path -> path.toAbsolutePath().toString();
        var listener = listener();
        var gateway = new JsonObject();
        if (namesSpool) {
            listener.put("spool", spool.settings());
        }
        var spoolFolder = spool.folder();
        if (spoolFolder != null) {
            gateway.put("data_dir", absolute.apply(spoolFolder));
        }
        if (listensWithTls()) {
            listener.put("tls", tls(certificateFiles(absolute), absolute));
        }
        var yaml = JsonToYaml.convert(withoutNulls(JsonObject.of(
                "version",
                1,
                "gateway",
                gateway.put("shutdown", JsonObject.of("ready_delay", "0s")),
                "admin",
                admin == null ? null : JsonObject.of("address", adminAddress()),
                "listeners",
                List.of(listener.mergeIn(routes(JsonObject.of("cluster", PoolFlags.NAME.value())))),
                "clusters",
                List.of(pool.settings(service(), absolute)))));
        try {
            GatewayConfiguration.parse("flags", yaml, Path.of(""), System::getenv);
            return yaml;
        } catch (ConfigException problem) {
            throw new IllegalArgumentException(describe(problem.mistakes()), problem);
        }
    }

    /// The folder of `--spool`, which is the gateway's `data_dir`; null unless that flag names one.
    public @Nullable Path spoolFolder() {
        return spool.folder();
    }

    /// Whether the listener has a spool, and no flag says where.
    public boolean spoolsInWorkingDirectory() {
        return !spool.hasPlace() && (isUdp() || protocol == ListenerKind.SYSLOG);
    }

    /// Returns one message with the mistakes of the configuration that was generated from flags. It names the
    /// flags in place of the keys.
    public static String describe(List<ConfigMistake> mistakes) {
        return mistakes.stream()
                .map(mistake -> flagOf(mistake.path()) + ": " + mistake.problem())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /// Returns the message `problem` with the keys of the admin and listener addresses replaced by `--admin`
    /// and `--listen`.
    public static String withFlags(String problem) {
        return problem.replace("admin.address", "--admin").replace("listeners[0].address", "--listen");
    }

    /// Returns the hints about these flags that are logged at the start, such as URLs for Directors that
    /// get no HTTP.
    public List<String> notes() {
        var notes = new ArrayList<>(spool.notes());
        if (relaysSyslogAsItIs() && pool.hasUrls()) {
            notes.add("--to has URLs, but Directors get no HTTP; for OTLP logs, give --director-protocol otlp_http");
        }
        return notes;
    }

    private boolean sendsDatagrams() {
        return isUdp() && (directorProtocol == null || directorProtocol == DirectorProtocol.UDP);
    }

    boolean isUdp() {
        return protocol == ListenerKind.UDP || protocol == ListenerKind.FLOW;
    }

    boolean listensWithTls() {
        return certificate != null || key != null || clientAuthority != null;
    }

    /// Throws an `IllegalArgumentException` if flags contradict each other.
    ///
    /// @param listenerHasTls whether the listener is to get a certificate
    void checkCombination(boolean listenerHasTls) {
        pool.check();
        spool.check();
        checkDirectorProtocol();
        if (sourceAddress != null && protocol != ListenerKind.FLOW) {
            throw new IllegalArgumentException("--protocol: " + service() + " (expected: flow with --source-address)");
        }
        var forRequests = firstHttpOnlyFlag();
        if (forRequests != null && protocol != ListenerKind.HTTP && protocol != ListenerKind.GRPC) {
            throw new IllegalArgumentException(
                    "--protocol: " + service() + " (expected: http or grpc with " + forRequests + ")");
        }
        if (pool.grpcPort != null && (protocol != ListenerKind.HTTP || !paths.passesGrpc())) {
            throw new IllegalArgumentException("--otlp-grpc-port: " + pool.grpcPort
                    + " (expected: with --protocol http, and with otlp_grpc in any --ingest)");
        }
        if (directorFraming != null && (!mayBeSyslog() || sendsDatagrams())) {
            throw new IllegalArgumentException("--director-framing: " + directorFraming
                    + " (expected: together with --protocol syslog, or with --protocol udp --director-protocol tcp)");
        }
        if ((isUdp() && listenerHasTls) || (sendsDatagrams() && pool.connectsWithTls())) {
            throw new IllegalArgumentException(
                    "--protocol: " + service() + " with a TLS flag (expected: no TLS with datagrams)");
        }
    }

    boolean mayBeSyslog() {
        return protocol == ListenerKind.SYSLOG || protocol == ListenerKind.UDP;
    }

    private boolean relaysSyslogAsItIs() {
        return mayBeSyslog() && directorProtocol != DirectorProtocol.OTLP_HTTP;
    }

    private void checkDirectorProtocol() {
        if (directorProtocol != null && !mayBeSyslog()) {
            throw new IllegalArgumentException(
                    "--protocol: " + service() + " (expected: syslog or udp with --director-protocol)");
        }
        var forRequests = pool.serviceFlagForRequests();
        if (forRequests != null && relaysSyslogAsItIs()) {
            throw new IllegalArgumentException("--protocol: " + service() + " (expected: http or grpc with "
                    + forRequests + "); to send syslog as OTLP logs, give --director-protocol otlp_http");
        }
    }

    /// Returns the first of the given flags that apply only to HTTP or gRPC requests, for an error message, or
    /// null if none was given.
    private @Nullable String firstHttpOnlyFlag() {
        if (responseTimeout != null) {
            return "--response-timeout";
        }
        if (pool.hashOn != null && !TypedText.keyword(pool.hashOn).equals("source")) {
            return "--hash-on " + pool.hashOn;
        }
        if (paths.firstGiven() != null) {
            return paths.firstGiven();
        }
        return mayBeSyslog() ? null : pool.serviceFlagForRequests();
    }

    private static String flagOf(String path) {
        return FLAGS.entrySet().stream()
                .filter(flag -> path.contains(flag.getKey()))
                .max(Comparator.comparingInt(flag -> flag.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(path.contains("directors") ? "--to" : path);
    }

    String service() {
        return protocol.name().toLowerCase(Locale.ROOT);
    }

    /// The listener's section of the file, without its TLS, its spool and its routes.
    JsonObject listener() {
        var listener = JsonObject.of("name", service(), "address", withHost(Objects.requireNonNull(listen)))
                .mergeIn(
                        switch (protocol) {
                            case HTTP, GRPC -> JsonObject.of("protocol", "http");
                            case TCP, UDP -> JsonObject.of("protocol", service());
                            case SYSLOG -> JsonObject.of("protocol", "tcp", "framing", "auto");
                            case FLOW -> JsonObject.of("protocol", "udp", "flow", "auto");
                        });
        if (directorProtocol != null && !sendsDatagrams()) {
            listener.put("director_protocol", directorProtocol.name().toLowerCase(Locale.ROOT));
        }
        if (sourceAddress != null) {
            listener.put("source_address", sourceAddress);
        }
        if (directorFraming != null) {
            listener.put("director_framing", directorFraming);
        }
        if (responseTimeout != null) {
            listener.put("timeouts", JsonObject.of("response", DurationAndSizeFormat.format(responseTimeout)));
        }
        return listener;
    }

    /// Turns a port alone into an address of all interfaces.
    static String withHost(String address) {
        return TypedText.strip(address).replaceFirst("^\\d+$", ":$0");
    }

    /// Returns the address given by `--admin`, with `127.0.0.1` put before a port alone, or null without that
    /// flag.
    @Nullable
    String adminAddress() {
        return admin == null ? null : admin.replaceFirst("^\\d+$", "127.0.0.1:$0");
    }

    /// Returns the listener's `tls` section of the configuration file.
    ///
    /// @param certificateFiles an object with `cert_file` and `key_file`
    /// @param paths a function that turns a path into its text in the file
    JsonObject tls(JsonObject certificateFiles, Function<Path, String> paths) {
        var tls = JsonObject.of("certificates", List.of(certificateFiles));
        return clientAuthority == null ? tls : tls.put("client_ca_file", paths.apply(clientAuthority));
    }

    /// Returns an object with `cert_file` and `key_file` from `--tls-certificate` and `--tls-key`. A missing
    /// one is null, which the reader of the configuration reports.
    JsonObject certificateFiles(Function<Path, String> paths) {
        return JsonObject.of(
                "cert_file",
                certificate == null ? null : paths.apply(certificate),
                "key_file",
                key == null ? null : paths.apply(key));
    }

    /// Returns an object with the listener's `target` or `routes`.
    ///
    /// @param cluster how a target chooses its cluster: an object with `cluster` or with `cluster_of`
    JsonObject routes(JsonObject cluster) {
        return paths.routes(
                cluster.copy().put("service", service()),
                pool.grpcPort == null ? null : cluster.copy().put("service", PoolFlags.GRPC_SERVICE));
    }

    /// Lets the ingest protocols pass that can only send, unless `--ingest` names others.
    void defaultToSendOnly() {
        paths.defaultToSendOnly(
                pool.hashOn != null && List.of("trace_id", "resource").contains(TypedText.keyword(pool.hashOn)));
    }

    /// Leads gRPC calls to OTLP's gRPC port if the Directors listen at OTLP's HTTP port.
    void chooseGrpcPort() {
        if (protocol == ListenerKind.HTTP && pool.grpcPort == null && paths.passesGrpc() && pool.hasOtlpHttpPort()) {
            pool.grpcPort = OTLP_GRPC_PORT;
        }
    }

    static JsonObject withoutNulls(JsonObject object) {
        object.getMap().values().removeIf(Objects::isNull);
        return object;
    }
}
