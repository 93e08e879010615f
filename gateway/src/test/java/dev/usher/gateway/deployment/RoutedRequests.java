package dev.usher.gateway.deployment;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.AccessStages;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.policy.TokenOwner;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes requests through the gateway's real stages of routing and access, without a socket. Each request has the
/// token `sender`, and a route with a fallback uses it.
final class RoutedRequests extends AccessStages {
    private static final Token TOKEN =
            new Token(new TokenName("sender"), TestGatewayOptions.digest("sender"), 0, Set.of(), null);

    private final ConfigurationSnapshot snapshot;
    private final ListenerPolicy policy;

    /// Judges the requests to the first listener of `file`.
    RoutedRequests(GatewayConfiguration file) {
        super(true);
        snapshot = new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);
        policy = snapshot.listeners().values().iterator().next();
    }

    /// Returns `to` and the name of the service that gets the request, or the cause of its refusal.
    String outcome(String line) {
        return switch (result(line)) {
            case StageResult.Passed(var passed) -> "to " + passed.routed().service();
            case StageResult.Rejected<?> rejected -> rejected.cause().code();
        };
    }

    /// Returns the headers that the gateway sets and removes in a request that must pass.
    ServiceHeaders headersOf(String line) {
        return switch (result(line)) {
            case StageResult.Passed(var passed) -> passed.routed().headers();
            case StageResult.Rejected<?> rejected -> throw new AssertionError(line + ": " + rejected.cause());
        };
    }

    /// Runs the stages for `line`, which is a method and a path. The method `GRPC` stands for a gRPC call.
    private StageResult<AuthenticatedExchange> result(String line) {
        boolean isGrpc = line.startsWith("GRPC ");
        var bytes = (line.replace("GRPC ", "POST ") + " HTTP/1.1\r\nHost: h\r\n"
                        + (isGrpc ? "Content-Type: application/grpc\r\n" : "") + "\r\n")
                .getBytes(US_ASCII);
        var head = new HttpHead(true);
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, 8192))
                .isEqualTo(bytes.length);
        head.isGrpc = isGrpc;
        return runStages(policy, IpAddress.v4(1), head, new PresentedToken.Known(TOKEN), null);
    }

    @Override
    public ConfigurationSnapshot snapshot() {
        return snapshot;
    }

    @Override
    public long nowMillis() {
        return 0;
    }

    @Override
    public boolean hasInvalidCertificate(ListenerPolicy listener, long now) {
        return false;
    }

    @Override
    public Map<String, String> attributesOf(SenderAttributes senders, IpAddress source) {
        return senders.ofDevice(source);
    }

    @Override
    public IpAddress peerOf(IpAddress source) {
        return source;
    }

    @Override
    public StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken token, long now) {
        return TokenAuthenticationStage.authenticateAgain(routed, TOKEN, now);
    }

    @Override
    public StageResult<TokenOwner> ownerOf(PresentedToken token, ListenerPolicy listener, IpAddress source) {
        return ownerOfKnown(TOKEN, listener, source);
    }

    @Override
    public AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound) {
        var fallback = requireNonNull(exchange.routed().target().fallback());
        var cluster = requireNonNull(snapshot.cluster(fallback.cluster()));
        return exchange.at(exchange.routed().toFallback(cluster, fallback.service()));
    }
}
