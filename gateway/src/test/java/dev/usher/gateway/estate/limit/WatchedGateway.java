package dev.usher.gateway.estate.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;

/// A gateway that sends UDP syslog to a [LimitedStore], and what was seen of it. *Confined to one thread.*
final class WatchedGateway implements AutoCloseable {
    private static final List<String> JVM_FLAGS = List.of("-Xmx512m");

    final InetSocketAddress listener =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), new LocalPorts().findFree());

    private final String name;
    private final LimitedStore store;
    private final AdminApi api;
    private final JavaProcess process;
    private final List<Integer> backlogs = new ArrayList<>();
    private final Set<String> causesWithDevice = new TreeSet<>();
    private long asideMax;

    /// @param store is closed with the gateway
    WatchedGateway(Path folder, boolean spools, LimitedStore store) throws IOException {
        this.name = "the gateway " + (spools ? "with" : "without") + " a spool";
        this.store = store;
        var token = TokenValue.generate(new SecureRandom());
        int adminPort = new LocalPorts().findFree();
        var yaml = """
                version: 1
                gateway: {event_loops: 2, data_dir: data}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens: [{name: it, email: it@example.com, digest: "%s", permissions: %s}]
                listeners:
                  - name: syslog
                    protocol: udp
                    address: 127.0.0.1:%d
                    director_protocol: otlp_http
                    target: {cluster: logs, service: otlp}
                    %s
                clusters:
                  - {name: logs, type: pool, directors: [{name: store, address: 127.0.0.1, services: {otlp: %d}}]}
                """.formatted(
                        adminPort,
                        token.digest(),
                        List.of(Permission.values()),
                        listener.getPort(),
                        spools ? "" : "spool: off",
                        store.port);
        var file = Files.writeString(folder.resolve("gateway.yaml"), yaml).toString();
        var log = folder.resolve("gateway.log");
        this.api = new AdminApi(adminPort, token.reveal());
        this.process = JavaProcess.start(log, JVM_FLAGS, Usher.class, "gateway", file);
    }

    void awaitReady() {
        Eventually.holds(name + " is ready", Duration.ofMinutes(3), () -> {
            assertThat(process.alive()).as(process::output).isTrue();
            return api.ready();
        });
    }

    int missing(int sent) {
        return Math.max(0, sent - store.messages());
    }

    void noteBacklog(int sent) {
        backlogs.add(missing(sent));
    }

    void noteStatus() {
        asideMax = Math.max(asideMax, sum("usher_spool_aside_messages"));
        api.get("/api/v1/overview").json().getJsonArray("findings").stream()
                .map(JsonObject.class::cast)
                .filter(finding -> finding.getValue("sender") != null)
                .forEach(finding -> causesWithDevice.add(finding.getString("cause")));
    }

    private long sum(String metric) {
        return api.metrics().entrySet().stream()
                .filter(series -> series.getKey().startsWith(metric + "{"))
                .map(Map.Entry::getValue)
                .mapToLong(Double::longValue)
                .sum();
    }

    /// The smallest in the last quarter of the run, because each pause of the gateway raises it for a moment.
    private int lastBacklog() {
        return backlogs.stream()
                .skip(backlogs.size() * 3L / 4)
                .min(Integer::compare)
                .orElseThrow();
    }

    String describe(int sent) {
        long spooled = sum("usher_spool_messages");
        return "%s: %d lost (%d in the receive buffer), %d still spooled, %d set aside, last backlog %d, %s"
                .formatted(
                        name,
                        Math.max(0, missing(sent) - spooled),
                        sum("usher_udp_drops_total"),
                        spooled,
                        asideMax,
                        lastBacklog(),
                        store.describeRequests());
    }

    void assertKeptUp(SoftAssertions softly, int sent, int backlogMax) {
        assertDelivered(softly, sent);
        softly.assertThat(lastBacklog()).as("%s: backlog %s", name, backlogs).isLessThanOrEqualTo(backlogMax);
    }

    void assertDelivered(SoftAssertions softly, int sent) {
        softly.assertThat(missing(sent)).as("%s: missing messages", name).isZero();
        softly.assertThat(asideMax).as("%s: messages set aside", name).isZero();
        softly.assertThat(causesWithDevice)
                .as("%s: findings that name a Device", name)
                .isEmpty();
    }

    @Override
    public void close() {
        process.close();
        api.close();
        store.close();
    }
}
