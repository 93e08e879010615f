package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three healthy Directors refuse the requests of one tenant, and accept those of the others. A request's path tells a
/// Director how to answer.
class RefusedTenantIT {
    private final ScaledTicker time = new ScaledTicker(0);
    private final CompletableFuture<Boolean> held = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AutoClose
    private final StubDirector first = director();

    @AutoClose
    private final StubDirector second = director();

    @AutoClose
    private final StubDirector third = director();

    @ParameterizedTest
    @ValueSource(strings = {"429", "503", "close"})
    void theStatusNamesTheTenantAndNoDirectorIsEjectedOrBlamed(String answer) throws IOException {
        try (var gateway = start()) {
            for (int round = 0; round < 4; round++) {
                send(gateway, "quiet", "200", 6);
                send(gateway, "shop", answer, 6);
            }
            send(gateway, "shop", answer, 30);
            send(gateway, "quiet", "200", 6);
            gateway.dataPlane().overview().measureNow();
            send(gateway, "shop", answer, 3);

            assertThat(gateway.ejected()).isEmpty();
            assertThat(findings(gateway)).singleElement().satisfies(finding -> {
                assertThat(finding.text())
                        .contains(", but only for the tenant shop")
                        .doesNotContain("full");
                assertThat(finding.subject().director()).isNull();
                assertThat(finding.words().nextStep()).startsWith("The Directors accept the other tenants");
            });
        }
    }

    @Test
    void noTenantIsNamedIfTheOthersWereServedOnlyBeforeItsFailure() throws IOException {
        try (var gateway = start()) {
            send(gateway, "quiet", "200", 6);
            send(gateway, "shop", "close", 1);

            assertThat(findings(gateway))
                    .isNotEmpty()
                    .noneMatch(each -> each.text().contains("tenant"));
        }
    }

    @Test
    void aDirectorThatAnswersOthersIsNotBlamedForTheRequestsThatItHolds() throws IOException {
        try (var gateway = start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /hold HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer key-shop\r\n"
                    + "Content-Length: 1\r\n\r\nx");
            held.join();
            for (int step = 0; step < 4; step++) {
                time.skip(Duration.ofSeconds(2));
                send(gateway, "quiet", "200", 6);
                gateway.dataPlane().overview().measureNow();
            }
            send(gateway, "quiet", "200", 6);
            var findings = findings(gateway);
            released.complete(true);

            assertThat(findings).singleElement().satisfies(finding -> {
                assertThat(finding.text()).contains("do not answer requests of the tenant shop");
                assertThat(finding.subject().director()).isNull();
                assertThat(finding.words().nextStep()).doesNotContain("hangs");
            });
        }
    }

    @Test
    void aClusterThatRefusesTwoTenantsIsFull() throws IOException {
        try (var gateway = start()) {
            for (int round = 0; round < 4; round++) {
                send(gateway, "quiet", "200", 6);
                send(gateway, round == 0 ? "quiet" : "shop", "429", 6);
            }

            assertThat(findings(gateway)).singleElement().matches(RefusedTenantIT::saysFull);
        }
    }

    @Test
    void aClusterThatRefusesAPartOfItsOnlyTenantIsFull() throws IOException {
        try (var gateway = start()) {
            for (int round = 0; round < 4; round++) {
                send(gateway, "shop", "200", 6);
                send(gateway, "shop", "429", 6);
            }

            assertThat(findings(gateway)).singleElement().matches(RefusedTenantIT::saysFull);
        }
    }

    private static boolean saysFull(Finding finding) {
        return finding.text().startsWith("a is full") && !finding.text().contains("tenant");
    }

    private TestGateway start() {
        var tokens = Stream.of("shop", "quiet")
                .map(name -> "{name: %s, digest: '%s', expires: unlimited}"
                        .formatted(name, TestGatewayOptions.digest("key-" + name)))
                .collect(Collectors.joining(", "));
        return TestGatewayOptions.with()
                .ticker(time)
                .eventLoops(1)
                .listener("target: {cluster: a}")
                .clusters("""
                        [{name: a, directors: ['127.0.0.1:%d', '127.0.0.1:%d', '127.0.0.1:%d'],
                          balancing: {policy: round_robin}, access: {tokens: {enabled: true, list: [%s]}}}]
                        """.formatted(first.port(), second.port(), third.port(), tokens))
                .start();
    }

    private StubDirector director() {
        return StubDirector.scripted("any", connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                var answer = request.line().split("[ /]+", -1)[1];
                if (answer.equals("close")) {
                    return;
                }
                if (answer.equals("hold")) {
                    held.complete(true);
                    released.join();
                    return;
                }
                connection.send("HTTP/1.1 " + answer + " X\r\nContent-Length: 0\r\n\r\n");
            }
        });
    }

    private void send(TestGateway gateway, String token, String answer, int requests) throws IOException {
        for (int i = 0; i < requests; i++) {
            time.skip(Duration.ofMillis(20));
            try (var client = RawClient.connect(gateway.port())) {
                client.send("POST /%s HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer key-%s\r\nContent-Length: 1\r\n\r\nx"
                        .formatted(answer, token));
                assertThat(client.reply().status()).hasToString(answer.equals("close") ? "502" : answer);
            }
        }
    }

    private static List<Finding> findings(TestGateway gateway) {
        gateway.reportDirectors();
        gateway.dataPlane().overview().measureNow();
        return gateway.dataPlane().overview().findings().stream()
                .filter(each -> each.state() != Finding.State.ALL_DELIVERED)
                .toList();
    }
}
