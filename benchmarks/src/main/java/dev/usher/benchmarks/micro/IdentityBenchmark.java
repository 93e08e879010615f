package dev.usher.benchmarks.micro;

import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.relay.http.message.ForwardingHeaders;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.HttpHeadWriter;
import dev.usher.gateway.data.relay.http.message.IdentityFields;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// Parses and writes a request head without and with the fields that say who sent it. The difference is what they add
/// to a request. *Confined to one thread.*
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class IdentityBenchmark {
    private static final byte[] EMPTY = {};

    private final ByteBuf request = Unpooled.directBuffer().writeBytes(HttpCharacters.bytes(HeadBenchmark.REQUEST));
    private final ByteBuf out = Unpooled.directBuffer(1024);
    private final HttpHead head = new HttpHead(true);
    private final ForwardingHeaders forwarding = new ForwardingHeaders(EMPTY, EMPTY, EMPTY, EMPTY, false, () -> EMPTY);
    private final IdentityFields.Cache identities = new IdentityFields.Cache();
    private final StageResult<AuthenticatedExchange> named = exchange(Map.of());
    private final StageResult<AuthenticatedExchange> withHeaders = exchange(Map.of(
            "X-Scope-OrgID",
            new HeaderSource.Attribute("tenant"),
            "Authorization",
            new HeaderSource.Literal("Bearer " + "x".repeat(40))));

    @Benchmark
    public int usherWithout() {
        HttpHeadParser.parse(request, head, request.capacity());
        return write();
    }

    @Benchmark
    public int usherTokenName() {
        return forward(named);
    }

    @Benchmark
    public int usherTenantAndCredential() {
        return forward(withHeaders);
    }

    private int forward(StageResult<AuthenticatedExchange> authenticated) {
        HttpHeadParser.parse(request, head, request.capacity());
        if (TokenAuthenticationStage.checkHeaders(authenticated, head) instanceof StageResult.Passed(var exchange)) {
            head.identity = identities.of(exchange, head);
        }
        return write();
    }

    private int write() {
        HttpHeadWriter.writeRequest(head, null, forwarding, false, out.clear());
        return out.writerIndex();
    }

    private static StageResult<AuthenticatedExchange> exchange(Map<String, HeaderSource> set) {
        var service = new Cluster.Service(
                ServiceSettings.Protocol.AUTO, null, ServiceHeaders.of(new HeaderSettings(set, List.of(), false)));
        var token = new Token(
                new TokenName("branch"),
                new TokenDigest(1, 2, 3, 4),
                Long.MAX_VALUE,
                Set.of(),
                null,
                Map.of("tenant", "acme"),
                0);
        return new StageResult.Passed<>(new AuthenticatedExchange(
                TokenBenchmark.exchangeFor(TokenDigestIndex.EMPTY, Map.of(new ServiceName("http"), service)), token));
    }
}
