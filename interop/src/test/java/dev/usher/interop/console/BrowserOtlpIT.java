package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usher.gateway.core.model.TokenValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A page sends OTLP as JSON to the listener, which is another origin.
@Tag("full")
class BrowserOtlpIT extends BrowserTestCase {

    private static final String SPANS = """
            {"resourceSpans": [{"scopeSpans": [{"spans": [{"name": "click", "kind": 1,
              "traceId": "5b8efff798038103d269b633813fc60c", "spanId": "eee19b7ec3c1b174"}]}]}]}""";
    private static final String EXPORT = """
            ([url, token, body]) => fetch(url + '/v1/traces', {
              method: 'POST', body, headers: {'Content-Type': 'application/json', Authorization: 'Bearer ' + token},
            }).then(response => response.ok, () => false)""";

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void chromiumExportsOtlpThroughAClusterThatRequiresTokens() throws IOException {
        var token = TokenValue.generate(new SecureRandom());
        var collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::collect);
        collector.start();
        try {
            int port = collector.getAddress().getPort();
            gateway().declare("""
                    clusters:
                      - name: web
                        directors: ["127.0.0.1:%d"]
                        health: {service: http}
                        access: {tokens: {enabled: true, list: [{name: shop, digest: "%s", expires: unlimited}]}}
                    """.formatted(port, token.digest()));
            var url = gateway().routeWithPreflights("web");
            api().await("/status", _ -> gateway().send("/", token.reveal()) == 200);
            var page = open(browser().newContext("http://127.0.0.1:" + port), "/");

            assertThat(page.evaluate(EXPORT, List.of(url, "wrong", SPANS))).isEqualTo(false);
            assertThat(page.evaluate(EXPORT, List.of(url, token.reveal(), SPANS)))
                    .isEqualTo(true);

            assertThat(received).containsOnly("OPTIONS null null ", "POST [shop] null " + SPANS);
        } finally {
            collector.stop(0);
        }
    }

    private void collect(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = exchange.getRequestHeaders();
            if (exchange.getRequestURI().getPath().equals("/v1/traces")) {
                received.add("%s %s %s %s"
                        .formatted(
                                exchange.getRequestMethod(),
                                headers.get("X-Usher-Token-Name"),
                                headers.get("Authorization"),
                                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            }
            exchange.getResponseHeaders().add("Content-Type", "text/plain");
            exchange.getResponseHeaders().add("Access-Control-Allow-Origin", "*");
            exchange.getResponseHeaders().add("Access-Control-Allow-Headers", "authorization, content-type");
            exchange.sendResponseHeaders(200, -1);
        }
    }
}
