package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
@Tag("control")
class UpkeepIT {
    @Test
    void aGatewayWithoutAStoreTellsOfATokenInUseAndARejectedReload(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        var expiry = Instant.ofEpochMilli(Ticker.system().epochMillis()).plus(Duration.ofHours(5));
        try (var director = StubDirector.answering("a");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", configuration(port, director.port(), expiry))) {
            var api = gateway.awaitReady().adminApi();
            try (var agent = RawClient.connect(port)) {
                agent.send("GET / HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer good\r\n\r\n")
                        .reply();
            }
            Files.writeString(folder.resolve("gateway.yaml"), "bogus: 1\n", StandardOpenOption.APPEND);

            for (var code : List.of("token_expiring", "reload_rejected")) {
                Eventually.holds(
                        code,
                        Duration.ofMinutes(1),
                        () -> api.get("/api/v1/overview").body().contains(code));
            }
            assertThat(api.get("/api/v1/overview").body()).contains("usher extend token fleet --cluster main");
            var tokens = api.get("/api/v1/clusters/main/tokens").json().getJsonArray("items");
            assertThat(tokens.getJsonObject(0).getInstant("last_used_at")).isBefore(expiry);
            assertThat(gateway.runCommand("status")).isZero();
        }
    }

    @Test
    void aGatewayTellsOfAWarningInAListUntilItIsMended(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        var list = Files.writeString(folder.resolve("allowed.csv"), "Allow\n::ffff:127.0.0.0/104\n");
        try (var director = StubDirector.answering("a");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", """
                        listeners: [{name: agents, address: '127.0.0.1:%d', target: {cluster: main}}]
                        clusters:
                          - name: main
                            directors: ['127.0.0.1:%d']
                            access: {restriction: {enabled: true, sources_file: allowed.csv}}
                        """.formatted(port, director.port()))) {
            var api = gateway.awaitReady().adminApi();
            Supplier<String> overview = () -> api.get("/api/v1/overview").body();
            var limit = Duration.ofMinutes(1);
            Eventually.holds("the finding", limit, () -> overview.get().contains("list_ambiguous"));
            assertThat(overview.get()).contains("allowed.csv: line 2: ::ffff:127.0.0.0/104 means");
            assertThat(gateway.process().output())
                    .contains("line 2: ::ffff:127.0.0.0/104 means", "1 source from column 1 (Allow)");

            Files.writeString(list, "Site,Network\n#N/A,127.0.2.0/24\nRome,127.0.0.0/24\n");
            Eventually.holds("the next finding", limit, () -> overview.get().contains("left out as a comment"));
            assertThat(gateway.process().output())
                    .contains("line 2: left out as a comment", "left out: column 1 (Site)");

            Files.writeString(list, "Site,Network\nRome,127.0.0.0/24\n");
            Eventually.holds("no finding", limit, () -> !overview.get().contains("list_ambiguous"));
        }
    }

    private static String configuration(int port, int directorPort, Instant expiry) {
        return """
                listeners: [{name: agents, address: '127.0.0.1:%d', target: {cluster: main}}]
                clusters:
                  - name: main
                    directors: ['127.0.0.1:%d']
                    access: {tokens: {enabled: true, list: [{name: fleet, digest: '%s', expires: '%s'}]}}
                """.formatted(port, directorPort, TestGatewayOptions.digest("good"), expiry);
    }
}
