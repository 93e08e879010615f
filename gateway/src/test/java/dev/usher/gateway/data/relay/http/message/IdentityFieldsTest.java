package dev.usher.gateway.data.relay.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdentityFieldsTest {
    private static final ServiceName HTTP = new ServiceName("http");
    private static final IpAddress SOURCE = IpAddress.v4(0x7f000001);

    private final IdentityFields.Cache cache = new IdentityFields.Cache();

    @Test
    void aWaivedRequestGetsNoSecretAndKeepsNoValueOfItsOwn() {
        var first = cluster("first");
        assertThat(lines(routed(first, false))).contains("Key: first");

        assertThat(lines(routed(first, true))).isEqualTo("Region: eu\r\n");
    }

    @Test
    void aFallbackGetsOnlyItsOwnSecret() {
        var routed = routed(cluster("first"), false);
        assertThat(lines(routed)).contains("Key: first");

        assertThat(lines(routed.toFallback(cluster("second"), HTTP))).isEqualTo("Key: second\r\nRegion: eu\r\n");
    }

    @Test
    void aTraceGetsNoHeaderOfAFallback() {
        var routed = routed(cluster("first"), false).toFallback(cluster("second"), HTTP);

        assertThat(lines(routed, "TRACE")).isEmpty();
    }

    private String lines(RoutedExchange routed) {
        return lines(routed, "POST");
    }

    private String lines(RoutedExchange routed, String method) {
        var head = new HttpHead(true);
        var request = Unpooled.wrappedBuffer(HttpCharacters.bytes(method + " / HTTP/1.1\r\nHost: a\r\n\r\n"));
        HttpHeadParser.parse(request, head, request.capacity());
        var fields = cache.of(new AuthenticatedExchange(routed, null), head);
        var out = Unpooled.buffer()
                .writeBytes(fields.withoutReplaced(HttpCharacters.bytes("key: x\r\ntenant: x\r\n"), null));
        fields.writeTo(out);
        return out.toString(StandardCharsets.US_ASCII);
    }

    private static RoutedExchange routed(Cluster cluster, boolean waived) {
        var listener = new ListenerPolicy(
                new ListenerName("agents"),
                List.of(new RoutingRule(RouteMatch.ALL, cluster.name(), HTTP)),
                null,
                IpAllowList.of(List.of()),
                ListenerSettings.TokenRequirement.AS_CLUSTER);
        return new RoutedExchange(SOURCE, listener, SOURCE, cluster, HTTP, 0, waived, null, Map.of());
    }

    private static Cluster cluster(String name) {
        var set = Map.<String, HeaderSource>of(
                "Key",
                new HeaderSource.PlainSecret(new SecretText(name)),
                "Region",
                new HeaderSource.Literal("eu"),
                "Tenant",
                new HeaderSource.Attribute("tenant"));
        var service = new Cluster.Service(
                ServiceSettings.Protocol.AUTO, null, ServiceHeaders.of(new HeaderSettings(set, List.of(), false)));
        return new Cluster(
                new ClusterName(name),
                true,
                List.of(),
                null,
                false,
                TokenDigestIndex.EMPTY,
                List.of(),
                ClusterPolicies.DEFAULTS,
                Map.of(HTTP, service));
    }
}
