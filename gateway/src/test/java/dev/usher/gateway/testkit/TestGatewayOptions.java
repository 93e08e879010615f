package dev.usher.gateway.testkit;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings.ForwardedHeader;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.config.process.LoadSheddingSettings;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.observability.RequestTracer;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Builder for a [TestGateway]; every option has a default.
public final class TestGatewayOptions {

    final List<StubDirector> stubs = new ArrayList<>();
    final List<Director> directors = new ArrayList<>();
    final LeakCountingAllocator allocator;
    int eventLoops = SeededEventLoops.count();
    boolean epoll = Epoll.isAvailable();
    int connectionsPerDirector = 1024;
    Consumer<Channel> onAccepted = _ -> {};
    boolean directorsUp = true;
    boolean healthChecksEnabled;
    boolean checksEmptyConnections;
    long bufferBytes = Long.MAX_VALUE;
    LoadSheddingSettings loadShedding = new LoadSheddingSettings(Duration.ZERO, 0);
    AtomicBoolean heapFull = new AtomicBoolean();
    int explainHistory = GatewayProcessSettings.EXPLAIN_HISTORY_DEFAULT;
    Path dataDir = Path.of("target", "data", UUID.randomUUID().toString());

    @Nullable
    RequestTracer tracer;

    Ticker ticker = new SkippingTicker();

    @Nullable
    ReloadableCertificates certificates;

    @Nullable
    X509ExtendedKeyManager clientCertificate;

    private ListenerLimits limits = new ListenerLimits(1000, 1000, 16 * 1024, Long.MAX_VALUE);
    private ListenerTimeouts timeouts = new ListenerTimeouts(
            Duration.ofSeconds(5),
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofSeconds(10));
    private ForwardedHeader forwardedHeader = ForwardedHeader.X_FORWARDED_FOR;
    private boolean forwardCredentials;
    private @Nullable ListenerSettings configured;
    private String listenerText = "";
    private @Nullable ConfigurationSnapshot written;
    private BalancingSettings balancing = SampleSettings.balancing(BalancingPolicy.ROUND_ROBIN);
    private RebalanceSettings rebalance = new RebalanceSettings(false, 100, Duration.ZERO, Duration.ZERO);
    private RetrySettings retries = RetrySettings.DEFAULT;
    private @Nullable IpAllowList clusterAllowList;
    private @Nullable IpAllowList connectionAllowList;
    private IpAllowList trustedProxies = IpAllowList.of(List.of());
    private final List<Token> tokens = new ArrayList<>();
    private Cluster.Service service = new Cluster.Service(ServiceSettings.DEFAULT.protocol(), null);

    private TestGatewayOptions(LeakCountingAllocator allocator) {
        this.allocator = allocator;
    }

    /// Options for a gateway with `stubs` as its Directors.
    public static TestGatewayOptions with(StubDirector... stubs) {
        return new TestGatewayOptions(LeakCountingAllocator.exact()).add(stubs);
    }

    /// The same with a pooled buffer allocator, as in production.
    public static TestGatewayOptions withPooledBuffers(StubDirector... stubs) {
        return new TestGatewayOptions(LeakCountingAllocator.pooled()).add(stubs);
    }

    private TestGatewayOptions add(StubDirector... directorStubs) {
        for (var stub : directorStubs) {
            stubs.add(stub);
            directors.add(SampleClusters.director(stub.name(), stub.port()));
        }
        return this;
    }

    /// Adds a Director at `port`, where nothing needs to listen.
    public TestGatewayOptions director(String name, int port) {
        directors.add(SampleClusters.director(name, port));
        return this;
    }

    public TestGatewayOptions directors(SocketDirector... sockets) {
        for (var socket : sockets) {
            director(socket.name(), socket.port());
        }
        return this;
    }

    /// Sets how the gateway speaks to the Directors.
    public TestGatewayOptions service(ServiceSettings.Protocol protocol, @Nullable DirectorTls directorTls) {
        return service(new Cluster.Service(protocol, directorTls));
    }

    public TestGatewayOptions service(Cluster.Service settings) {
        service = settings;
        return this;
    }

    /// Sets what the gateway presents to Directors that ask for a certificate.
    public TestGatewayOptions clientCertificate(X509ExtendedKeyManager certificate) {
        clientCertificate = certificate;
        return this;
    }

    /// Uses the listener that `yaml` describes, as in `protocol: tcp, framing: lf`. Unless it says otherwise, it has
    /// a free port on 127.0.0.1 and leads to the Directors of the test.
    public TestGatewayOptions listener(String yaml) {
        var text = "version: 1\nstore:\nlisteners: [{name: agents, %s%s%s}]"
                .formatted(
                        yaml.matches("(?s)(.*[ ,])?address:.*") ? "" : "address: '127.0.0.1:0', ",
                        yaml.contains("target:") ? "" : "target: {cluster: eu-west, service: http}, ",
                        yaml);
        var settings = GatewayConfiguration.parse("test.yaml", text, Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
        configured = settings;
        listenerText = text;
        trustedProxies = IpAllowList.of(settings.trustedProxies());
        try {
            var tls = settings.tls();
            certificates = tls == null ? null : ReloadableCertificates.open(tls, InstantSource.system());
        } catch (CertificateLoadException e) {
            throw new AssertionError(e);
        }
        return this;
    }

    /// Takes all clusters from this value of a file's key `clusters`. Needs [#listener].
    public TestGatewayOptions clusters(String yaml) {
        var file = GatewayConfiguration.parse("test.yaml", listenerText + "\nclusters: " + yaml, Path.of(""), _ -> null)
                .value();
        written = new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);
        directors.clear();
        written.clusters().values().forEach(cluster -> directors.addAll(cluster.directors()));
        return this;
    }

    /// Releases the certificates that [#listener] has loaded.
    void closeOwnCertificates() {
        if (configured != null && certificates != null) {
            certificates.close();
        }
    }

    public TestGatewayOptions eventLoops(int count) {
        eventLoops = count;
        return this;
    }

    public TestGatewayOptions dataDir(Path folder) {
        dataDir = folder;
        return this;
    }

    public TestGatewayOptions withoutEpoll() {
        epoll = false;
        return this;
    }

    public TestGatewayOptions connectionsPerDirector(int count) {
        connectionsPerDirector = count;
        return this;
    }

    /// Gets each client's connection before the gateway does.
    public TestGatewayOptions onAccepted(Consumer<Channel> action) {
        onAccepted = action;
        return this;
    }

    public TestGatewayOptions limits(int connections, int connectionsPerSource) {
        limits = new ListenerLimits(connections, connectionsPerSource, limits.headerBytes(), limits.bodyBytes());
        return this;
    }

    public TestGatewayOptions timeouts(Duration header, Duration idle, Duration response) {
        timeouts = new ListenerTimeouts(timeouts.handshake(), header, idle, timeouts.connect(), response);
        return this;
    }

    /// Sets how long connecting to a Director may take.
    public TestGatewayOptions connectTimeout(Duration connect) {
        timeouts = new ListenerTimeouts(
                timeouts.handshake(), timeouts.header(), timeouts.idle(), connect, timeouts.response());
        return this;
    }

    /// Reads the client's address from the `Forwarded` field of trusted proxies.
    public TestGatewayOptions useForwardedHeader() {
        forwardedHeader = ForwardedHeader.FORWARDED;
        return this;
    }

    public TestGatewayOptions bodyBytesMax(long bytes) {
        limits = new ListenerLimits(limits.connections(), limits.connectionsPerSource(), limits.headerBytes(), bytes);
        return this;
    }

    public TestGatewayOptions forwardingCredentials() {
        forwardCredentials = true;
        return this;
    }

    /// Leaves the Directors' health unknown.
    public TestGatewayOptions healthUnknown() {
        directorsUp = false;
        return this;
    }

    /// Runs real health checks, at `/health` of the Directors.
    public TestGatewayOptions withHealthChecks() {
        healthChecksEnabled = true;
        return this;
    }

    /// Runs real health checks by TCP, and the closes of syslog Directors count only if they hold empty connections.
    public TestGatewayOptions withHoldChecks() {
        checksEmptyConnections = true;
        return withHealthChecks();
    }

    /// Limits all buffers of the gateway to `bytes`.
    public TestGatewayOptions bufferBytes(long bytes) {
        bufferBytes = bytes;
        allocator.limit(bytes);
        return this;
    }

    public TestGatewayOptions tls(ReloadableCertificates reloadable) {
        certificates = reloadable;
        return this;
    }

    public TestGatewayOptions policy(BalancingPolicy balancingPolicy) {
        balancing = SampleSettings.balancing(balancingPolicy);
        return this;
    }

    /// Sets the section `balancing`, as in `policy: weighted`.
    public TestGatewayOptions balancing(String yaml) {
        balancing = SampleClusters.balancing(yaml);
        return this;
    }

    /// Gives the Directors these weights, in their order.
    public TestGatewayOptions weights(int... weights) {
        for (int i = 0; i < weights.length; i++) {
            directors.set(i, SampleClusters.placed(directors.get(i), weights[i], false));
        }
        return this;
    }

    /// @param full stands for the heap being above the limit
    public TestGatewayOptions loadShedding(LoadSheddingSettings settings, AtomicBoolean full) {
        loadShedding = settings;
        heapFull = full;
        return this;
    }

    public TestGatewayOptions ticker(Ticker clock) {
        ticker = clock;
        return this;
    }

    public TestGatewayOptions tracer(RequestTracer requestTracer) {
        tracer = requestTracer;
        return this;
    }

    public TestGatewayOptions rebalance(RebalanceSettings settings) {
        rebalance = settings;
        return this;
    }

    public TestGatewayOptions retries(int percent, int minimumPerSecond) {
        retries = new RetrySettings(percent, minimumPerSecond);
        return this;
    }

    public TestGatewayOptions clusterAllowList(String... sources) {
        clusterAllowList = SampleExchanges.sources(sources);
        return this;
    }

    /// Sets the listener's allow-list for connections.
    public TestGatewayOptions connectionAllowList(String... sources) {
        connectionAllowList = SampleExchanges.sources(sources);
        return this;
    }

    public TestGatewayOptions trustedProxies(String... proxies) {
        trustedProxies = SampleExchanges.sources(proxies);
        return this;
    }

    /// Requires tokens, and adds a valid one.
    public TestGatewayOptions token(String name, String value, long expiresAtMillis) {
        tokens.add(new Token(new TokenName(name), digest(value), expiresAtMillis, Set.of(), null));
        return this;
    }

    public static TokenDigest digest(String value) {
        try {
            var bytes = MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.US_ASCII));
            return TokenDigest.of(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    public TestGateway start() {
        return new TestGateway(this);
    }

    public ListenerSettings listenerSettings(ListenerName name) {
        if (configured != null) {
            return configured;
        }
        var defaults = SampleExchanges.listenerSettings(limits, timeouts);
        return new ListenerSettings(
                name,
                new HttpListenerSettings(forwardedHeader, forwardCredentials),
                defaults.address(),
                certificates == null ? null : defaults.tls(),
                defaults.trustedProxies(),
                defaults.tokenRequirement(),
                defaults.routes(),
                limits,
                timeouts);
    }

    public ConfigurationSnapshot snapshot(ListenerName listener) {
        if (written != null) {
            return written;
        }
        var tokenRequirement = tokens.isEmpty() ? TokenRequirement.AS_CLUSTER : TokenRequirement.REQUIRED;
        var route = new RoutingRule(RouteMatch.ALL, SampleClusters.EU_WEST, SampleClusters.HTTP);
        var policyOfListener = configured == null
                ? new ListenerPolicy(listener, List.of(route), connectionAllowList, trustedProxies, tokenRequirement)
                : new ListenerPolicy(
                        listener,
                        configured.routes(),
                        connectionAllowList,
                        trustedProxies,
                        configured.tokenRequirement());
        var check = checksEmptyConnections
                ? SampleClusters.tcpCheck()
                : SampleClusters.healthCheck(Duration.ofMillis(500), Duration.ofMillis(400));
        var cluster = new Cluster(
                SampleClusters.EU_WEST,
                true,
                directors,
                clusterAllowList,
                configured != null && !tokens.isEmpty(),
                TokenDigestIndex.of(tokens),
                List.of(),
                SampleSettings.policies(balancing, rebalance, check, retries),
                Map.of(SampleClusters.HTTP, service));
        return new ConfigurationSnapshot(
                1, Map.of(listener, policyOfListener), Map.of(SampleClusters.EU_WEST, cluster));
    }
}
