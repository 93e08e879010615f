package dev.usher.gateway.control.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.ScriptedNameServer;
import dev.usher.foundation.address.ScriptedNameServer.Reply;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway that starts while its name server is slow.
@Tag("soak")
class SlowDnsStartIT {
    @Test
    void aPoolThatAwaitsItsFirstAnswerDoesNotFallBack(@TempDir Path folder) throws IOException {
        try (var server = new ScriptedNameServer();
                var director = StubDirector.answering("d")) {
            var asked = new AtomicBoolean();
            server.answer(_ -> {
                long due = Ticker.system().nanos()
                        + (asked.getAndSet(true) ? 0 : Duration.ofSeconds(2).toNanos());
                Eventually.holds(
                        "it is due", CollectorFleet.LIMIT, () -> Ticker.system().nanos() - due >= 0);
                return new Reply(0, List.of("127.0.0.1"));
            });
            var yaml = """
                    listeners:
                      - {name: a, address: "127.0.0.1:0", target: {cluster: edge, fallback: {cluster: spare}}}
                    clusters:
                      - {name: spare, type: pool, directors: ["127.0.0.1:%1$d"]}
                      - {name: edge, discover: {dns: p.test, services: {default: %1$d}, resolvers: ["%2$s"]}}
                    """.formatted(director.port(), server.address());
            try (var gateway = GatewayProcess.start(folder, new LocalPorts(), "{ready_delay: 0s}", yaml)) {
                gateway.awaitReady();
                Eventually.holds(
                        "the Director is up",
                        CollectorFleet.LIMIT,
                        () -> gateway.process().output().contains("edge-127.0.0.1-" + director.port() + " is up"));

                assertThat(gateway.process().output()).doesNotContain("goes to the fallback");
            }
        }
    }
}
