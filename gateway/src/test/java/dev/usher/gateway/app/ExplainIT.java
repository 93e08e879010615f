package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `explain` against what clients of a gateway process have seen.
@Tag("soak")
class ExplainIT {
    private static final int REQUESTS = 4_000;
    private static final List<String> TOKENS = List.of("good", "other", "expired", "elsewhere");

    /// The stage that gives each cause in this test.
    private static final Map<String, String> STAGES = Map.of(
            "no_route", "route",
            "unknown_cluster", "route",
            "acl_denied", "allow_list",
            "token_missing", "token",
            "token_unknown", "token",
            "token_expired", "token",
            "token_scope", "token",
            "rate_limited", "rate_limit",
            "body_too_large", "request");

    private final Path folder;
    private final EdgeGateway gateway;
    private final int port;

    /// @param token empty for none
    private record Sent(String id, String source, String path, String token, String cause, String director) {}

    ExplainIT(@TempDir Path folder) {
        this.folder = folder;
        gateway = new EdgeGateway(folder);
        port = gateway.ports.findFree();
    }

    @AfterEach
    void closeGateway() {
        gateway.close();
    }

    /// The configuration changes on the way, so only what was recorded at the time can be right.
    @Test
    void everyRefusalAndEveryChoiceIsExplainedAsItHappened() throws IOException {
        explainAll(REQUESTS / 5);
    }

    @Test
    void aFullHistoryIsExplainedAsItHappened() throws IOException {
        explainAll(REQUESTS);
    }

    private void explainAll(int requests) throws IOException {
        start();
        var random = new Random(15);
        var phases = new ArrayList<List<Sent>>();
        phases.add(send(random, 0, requests));
        phases.getLast().stream().limit(200).forEach(this::assertPredicted);
        gateway.edit("consistent_hash", "least_requests", "name: d-3,", "name: d-3, weight: 0,");
        phases.add(send(random, 1, requests));
        gateway.edit("least_requests", "weighted", "127.0.0.1-127.0.0.3", "127.0.0.2-127.0.0.4");
        gateway.process().adminApi().post("/api/v1/directors/d-1/drain", "{}");
        phases.add(send(random, 2, requests));
        gateway.edit("body_size: 8B", "body_size: 8B, requests_per_second_per_token: 5");
        phases.add(send(random, 3, requests));

        var excluded = List.of(Set.of(), Set.of("d-3 weight_zero"), Set.of("d-1 draining", "d-3 weight_zero"));
        for (int phase = 0; phase < phases.size(); phase++) {
            for (var sent : phases.get(phase)) {
                assertExplained(sent, excluded.get(Math.min(phase, 2)));
            }
        }
        var all = phases.stream().flatMap(List::stream).toList();
        assertThat(all).hasSize(requests).extracting(Sent::cause).containsAll(STAGES.keySet());
        assertThat(all).extracting(Sent::director).contains("d-1", "d-2", "d-3");
    }

    private List<Sent> send(Random random, int phase, int requests) throws IOException {
        var sent = new ArrayList<Sent>();
        for (int connection = 0; connection < requests / 4 / 50; connection++) {
            var source = "127.0.0." + (1 + random.nextInt(4));
            try (var client = RawClient.connectFrom(source, port)) {
                for (int i = 0; i < 50; i++) {
                    sent.add(send(client, phase + "-" + sent.size(), source, random));
                }
            }
        }
        return sent;
    }

    private static Sent send(RawClient client, String id, String source, Random random) throws IOException {
        var path = random.nextInt(5) > 0 ? "/v1/logs" : random.nextBoolean() ? "/nowhere" : "/absent";
        var token = random.nextBoolean()
                ? "good"
                : List.of("other", "expired", "elsewhere", "forged", "").get(random.nextInt(5));
        var body = random.nextInt(30) == 0 ? "much too long" : "";
        var response = client.send(
                        "POST " + path + " HTTP/1.1\r\nHost: a\r\nX-Request-Id: " + id + "\r\nX-Tenant: " + id
                                + (token.isEmpty() ? "" : "\r\nAuthorization: Bearer " + token + "-value")
                                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .reply();
        return new Sent(id, source, path, token, response.code(), response.field("x-director"));
    }

    private void assertExplained(Sent sent, Set<?> excluded) {
        var items = gateway.explain("request_id=" + sent.id);
        assertThat(items).as(sent.id).hasSize(1);
        assertAgrees(sent, items.getFirst());
        assertThat(rows(items.getFirst(), "directors", "excluded", "name", "reason"))
                .as(sent.id)
                .isEqualTo(sent.cause.isEmpty() ? excluded : Set.of());
    }

    private void assertPredicted(Sent sent) {
        if (!sent.cause.equals("body_too_large")) {
            var query =
                    "source=" + sent.source + "&listener=agents&path=" + sent.path + "&headers=x-tenant:+" + sent.id;
            assertAgrees(
                    sent,
                    gateway.explain(query + (sent.token.isEmpty() ? "" : "&token=" + sent.token))
                            .getFirst());
        }
    }

    private static void assertAgrees(Sent sent, JsonObject explanation) {
        var about = sent + "\n" + explanation;
        assertThat(explanation.getString("source")).as(about).isEqualTo(sent.source);
        assertThat(Objects.toString(explanation.getValue("cause"), ""))
                .as(about)
                .isEqualTo(sent.cause);
        assertThat(rows(explanation, "stages", "refused", "stage", "cause"))
                .as(about)
                .isEqualTo(sent.cause.isEmpty() ? Set.of() : Set.of(STAGES.get(sent.cause) + " " + sent.cause));
        assertThat(rows(explanation, "directors", "chosen", "name", "verdict"))
                .as(about)
                .isEqualTo(sent.cause.isEmpty() ? Set.of(sent.director + " chosen") : Set.of());
    }

    /// Two values of each row with that verdict.
    private static Set<String> rows(JsonObject explanation, String list, String verdict, String name, String value) {
        return AdminApiClient.objects(explanation, list).stream()
                .filter(row -> row.getString("verdict").equals(verdict))
                .map(row -> row.getString(name) + " " + row.getString(value))
                .collect(Collectors.toSet());
    }

    @Test
    void theCommandExplainsHypotheticalLiveAndRefusedTraffic() throws IOException {
        int devices = start();
        var id = digest("expired").replace("sha256:", "").substring(0, 32);

        assertThat(usher("--source", "127.0.0.1", "--listener", "agents", "--path", "/v1/logs", "--token", id))
                .contains("A request for /v1/logs from 127.0.0.1 at agents: would be refused with 401 token_expired")
                .containsPattern("allow_list +passed +127.0.0.1 is allowed by 127.0.0.1-127.0.0.3")
                .containsPattern("token +refused: token_expired +token expired expired on 2020-01-01");
        assertThat(usher("--source", "127.0.0.1", "--listener", "agents", "--method", "options"))
                .containsPattern("token +passed +none is required");

        try (var client = RawClient.connect(port);
                var syslog = RawClient.connect(devices);
                var denied = RawClient.connectFrom("127.0.0.9", devices);
                var device = new UdpPeer()) {
            var generatedId = client.get("/v1/logs").field("x-request-id");
            syslog.send("message\n");
            device.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), devices), "message");
            gateway.datagrams.await(0);
            assertThat(denied.ended()).isTrue();
            Eventually.holds("the message arrives", EdgeGateway.LIMIT, () -> !gateway.syslogLines.isEmpty());

            assertThat(usher(generatedId))
                    .contains("GET /v1/logs from 127.0.0.1 at agents", "ended with 401 token_missing");
            assertThat(gateway.explain("scope=live"))
                    .extracting(item -> item.getString("protocol") + " "
                            + item.getString("director").substring(0, 1))
                    .containsExactlyInAnyOrder("syslog d", "UDP d");
            assertThat(rows(
                            gateway.explain("scope=refused&source=127.0.0.9").getFirst(),
                            "stages",
                            "refused",
                            "stage",
                            "cause"))
                    .containsExactly("connection acl_denied");
        }
        var api = gateway.process().adminApi();
        assertThat(api.get("/api/v1/explain?source=127.0.0.1").body())
                .contains("listener: missing (expected: agents, syslog, udp)");
        assertThat(api.get("/api/v1/explain?source=127.0.0.1&listener=agents&path=x")
                        .status())
                .isEqualTo(400);
        assertThat(api.director("d-1").getJsonObject("rotation").getInteger("weight"))
                .isEqualTo(100);
        assertThat(api.metric("usher_director_weight{cluster=\"one\",director=\"d-1\"}"))
                .isEqualTo(100);
    }

    @Test
    void aConnectionThatLostMessagesIsNotCalledServed() throws IOException {
        int devices = start();
        gateway.edit("framing: lf", "framing: octet_counted");

        try (var syslog = RawClient.connect(devices)) {
            syslog.send("4 <1>a5 ");
        }
        Eventually.holds(
                "it has ended",
                EdgeGateway.LIMIT,
                () -> gateway.explain("scope=recent").stream()
                        .anyMatch(each -> each.getString("kind").equals("ended")));

        assertThat(usher("--recent", "--source", "127.0.0.1"))
                .contains("may have lost 1 message")
                .doesNotContain("was served");
    }

    @Test
    void theVerdictsOnDirectorsNeedThePermissionToReadDirectors() throws IOException {
        start();
        var query = "source=127.0.0.1&listener=agents&path=/v1/logs&token=good";
        assertThat(gateway.explain(query).getFirst().getJsonArray("directors")).hasSize(3);

        assertThat(gateway.edit("DIRECTOR_READ, ", "")).isEmpty();

        var explanation = gateway.explain(query).getFirst();
        assertThat(explanation.getJsonArray("directors")).isEmpty();
        assertThat(explanation.getJsonArray("stages")).isNotEmpty();
    }

    private String usher(String... arguments) throws IOException {
        int exitCode = gateway.process()
                .runCommand(Stream.concat(Stream.of("explain"), Stream.of(arguments))
                        .toArray(String[]::new));
        var output = Files.readString(folder.resolve("usher.log"));
        assertThat(exitCode).as(output).isZero();
        return output;
    }

    /// Returns the port of the listeners for Devices.
    private int start() {
        int devices = gateway.ports.findFree();
        var tokens = TOKENS.stream()
                .map(name -> "{name: %s, digest: '%s', expires: %s, sources: [%s]}"
                        .formatted(
                                name,
                                digest(name),
                                name.equals("expired") ? "2020-01-01T00:00:00Z" : "unlimited",
                                name.equals("elsewhere") ? "192.0.2.1" : ""))
                .collect(Collectors.joining(", "));
        var device = "name: %s, protocol: %s, address: '127.0.0.1:%d', token: not_required,"
                + " target: {cluster: one, service: %1$s}";
        gateway.start(
                ", explain_history: " + REQUESTS,
                """
                balancing: {policy: consistent_hash, hash_on: 'header:x-tenant'}
                access:
                  restriction: {enabled: true, sources: [127.0.0.1-127.0.0.3]}
                  tokens: {enabled: true, list: [%s]}
                """.formatted(tokens),
                "name: agents, address: '127.0.0.1:" + port
                        + "', limits: {body_size: 8B}, routes: [{match: {path_prefix: /v1}, " + EdgeGateway.TARGET
                        + "}, {match: {path_prefix: /absent}, target: {cluster: absent, service: http}},"
                        + " {match: {method: OPTIONS}, token: not_required, " + EdgeGateway.TARGET + "}]",
                device.formatted("syslog", "tcp", devices) + ", framing: lf",
                device.formatted("udp", "udp", devices));
        return devices;
    }

    private static String digest(String name) {
        return TestGatewayOptions.digest(name + "-value").toString();
    }
}
