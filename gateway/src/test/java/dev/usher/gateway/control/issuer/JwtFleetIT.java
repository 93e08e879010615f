package dev.usher.gateway.control.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
@Tag("control")
class JwtFleetIT {

    private static final int AGENTS = 5000;
    private static final int NODES = 50;
    private static final Map<String, Integer> ALL_DELIVERED = Map.of("200", AGENTS);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final JwtSigner first = JwtSigner.of("first", "RS256");
    private final JwtSigner next = JwtSigner.of("next", "RS256");
    private final List<RawClient> agents = new ArrayList<>();
    private volatile String keySet = first.keySet();
    private final StubDirector issuer = StubDirector.scripted("issuer", connection -> {
        while (connection.request() != null) {
            connection.ok(keySet);
        }
    });

    @AfterEach
    void close() throws IOException {
        issuer.close();
        for (var agent : agents) {
            agent.close();
        }
    }

    @Test
    void aStartARotationAndAnOutageRefuseNoValidToken(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        try (var director = StubDirector.answering("a");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", configuration(port, director.port()))) {
            var atStart = tokens("start", first);
            var rotated = tokens("rotation", next);
            var inOutage = tokens("outage", first, next);
            var api = gateway.awaitReady().adminApi();
            while (agents.size() < AGENTS) {
                agents.add(RawClient.connectFrom("127.0.1." + (1 + agents.size() % NODES), port));
                agents.getLast().socket().setSoTimeout((int) PATIENCE.toMillis());
            }
            assertThat(sendAtOnce(atStart)).isEqualTo(ALL_DELIVERED);

            keySet = "{\"keys\": [" + first.publicKey() + ", " + next.publicKey() + "]}";
            assertThat(sendAtOnce(rotated)).isEqualTo(ALL_DELIVERED);
            assertThat(issuer.received()).hasSizeLessThan(10);

            issuer.close();
            var ofUnknownKey = List.of(token(JwtSigner.of("unknown", "RS256"), "outage", 0));
            Eventually.holds(
                    "the gateway knows of the outage",
                    PATIENCE,
                    () -> sendAtOnce(ofUnknownKey).containsKey("503 jwt_keys_unavailable"));
            assertThat(sendAtOnce(inOutage)).isEqualTo(ALL_DELIVERED);
            assertThat(director.received())
                    .hasSize(3 * AGENTS)
                    .allMatch(each -> each.field("x-scope-orgid").contentEquals(each.body()));
            Eventually.holds(
                    "the status tells of it",
                    PATIENCE,
                    () -> api.get("/api/v1/overview").body().contains("issuer prod"));
        }
    }

    /// Counts the answers, of which none is read before all Agents have sent. A body names its sender's namespace.
    private Map<String, Integer> sendAtOnce(List<String> tokens) {
        var answers = new TreeMap<String, Integer>();
        try {
            for (int i = 0; i < tokens.size(); i++) {
                agents.get(i)
                        .send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + tokens.get(i)
                                + "\r\nContent-Length: 4\r\n\r\n" + namespace(i));
            }
            for (var agent : agents.subList(0, tokens.size())) {
                var reply = agent.reply();
                answers.merge((reply.status() + " " + reply.code()).strip(), 1, Integer::sum);
            }
        } catch (IOException e) {
            throw new AssertionError("after " + answers, e);
        }
        return answers;
    }

    private static List<String> tokens(String phase, JwtSigner... signers) {
        return IntStream.range(0, AGENTS)
                .parallel()
                .mapToObj(i -> token(signers[i % signers.length], phase, i))
                .toList();
    }

    /// As long as one of Kubernetes.
    private static String token(JwtSigner signer, String phase, int agent) {
        return signer.sign(
                JwtSigner.claims("k8s", namespace(agent), Ticker.system().epochMillis() + 3_600_000)
                        .put("jti", phase + "x".repeat(420)));
    }

    private static String namespace(int agent) {
        return "%04d".formatted(agent);
    }

    private String configuration(int port, int directorPort) {
        return """
                listeners:
                  - {name: agents, address: '127.0.0.1:%d', timeouts: {header: 1m}, target: {cluster: main}}
                clusters:
                  - name: main
                    directors: ['127.0.0.1:%d']
                    services: {default: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}}
                    access:
                      tokens:
                        enabled: true
                        issuers:
                          - {name: prod, issuer: k8s, audience: usher, subjects: ['sa:*:agent'],
                             keys_url: 'http://127.0.0.1:%d', attributes: {tenant: {claim: /kubernetes.io/namespace}}}
                """.formatted(port, directorPort, issuer.port());
    }
}
