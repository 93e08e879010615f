package dev.usher.gateway.data.relay.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.SyslogDaemon;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real proxies at their defaults as Directors, in front of real collectors that are down, hang, and are restarted.
@Tag("soak")
@Tag("devices")
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
class SyslogProxiesIT {
    private static final Duration OUTAGE = Duration.ofSeconds(40);
    private static final Duration GAP = Duration.ofMillis(200);
    private static final Pattern NUMBER = Pattern.compile("number-(\\d+)");

    @TempDir
    Path folder;

    private final int proxyPort = FreePorts.reserveConsecutive(1);
    private final int collectorPort = FreePorts.reserveConsecutive(1);
    private int sent;

    @ParameterizedTest
    @CsvSource({
        "haproxy, SYSLOG_NG",
        "haproxy, RSYSLOG",
        "nginx, RSYSLOG",
        // Otherwise nginx closes before syslog-ng, when it resumes, rejects all but ten of the connections that wait.
        "nginx with proxy_half_close, SYSLOG_NG"
    })
    void everyMessageArrives(String proxyName, SyslogDaemon daemon) throws IOException {
        try (var proxy = startProxy(proxyName);
                var gateway = TestGatewayOptions.with()
                        .director("proxy", proxyPort)
                        .listener("protocol: tcp, framing: auto, spool: {size: 16MiB}")
                        .dataDir(folder)
                        .withHoldChecks()
                        .start()) {
            sendFor(gateway, OUTAGE);
            assertThat(gateway.ledger().confirmed()).as("while it is down").isZero();
            assertThat(gateway.directorState("proxy").healthStatus().reason()).contains("cannot hold a connection");

            try (var collector = startCollector(daemon)) {
                awaitAll(gateway);
                collector.signal("STOP");
                sendFor(gateway, OUTAGE);
                collector.signal("CONT");
                awaitAll(gateway);
            }
            for (int restart = 0; restart < 5; restart++) {
                sendFor(gateway, OUTAGE.dividedBy(10));
                try (var _ = startCollector(daemon)) {
                    sendFor(gateway, OUTAGE.dividedBy(10));
                }
            }
            try (var _ = startCollector(daemon)) {
                awaitAll(gateway);
            }

            proxy.assertRunning();
            assertThat(gateway.ledger().dropped()).isZero();
        }
    }

    /// Each message has a connection of its own, so that the Director is asked to confirm all the time.
    private void sendFor(TestGateway gateway, Duration time) throws IOException {
        for (long i = time.dividedBy(GAP); i > 0; i--) {
            try (var device = Sockets.connect(gateway.port())) {
                Sockets.write(device, "<13>Jan  1 00:00:00 host app: number-" + sent++ + "\n");
            }
            ConnectionFaults.pause(GAP);
        }
    }

    private void awaitAll(TestGateway gateway) {
        Eventually.holds(
                "all are confirmed",
                Duration.ofMinutes(2),
                () -> gateway.ledger().confirmed() == sent);
        var all = IntStream.range(0, sent).boxed().toList();
        Eventually.holds(
                "all have arrived", Duration.ofSeconds(10), () -> arrived().containsAll(all));
    }

    private List<Integer> arrived() {
        try {
            return NUMBER.matcher(Files.readString(folder.resolve("out")))
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExternalProgram startCollector(SyslogDaemon daemon) {
        var configuration = switch (daemon) {
            case SYSLOG_NG -> """
                    @version: current
                    log { source { network(ip(127.0.0.1) port(%d)); }; destination { file("%s"); }; };
                    """;
            case RSYSLOG -> """
                    module(load="imtcp")
                    input(type="imtcp" address="127.0.0.1" port="%d")
                    action(type="omfile" file="%s")
                    """;
        };
        var collector = daemon.start(folder, configuration.formatted(collectorPort, folder.resolve("out")));
        collector.awaitListening(collectorPort);
        return collector;
    }

    private ExternalProgram startProxy(String name) throws IOException {
        var file = folder.resolve("proxy.conf");
        boolean haproxy = name.equals("haproxy");
        // HAProxy's timeouts are those of Debian's file.
        var configuration = haproxy ? """
                listen syslog
                  mode tcp
                  timeout connect 5s
                  timeout client 50s
                  timeout server 50s
                  bind 127.0.0.1:%d
                  server collector 127.0.0.1:%d
                """ : """
                load_module /usr/lib/nginx/modules/ngx_stream_module.so;
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                stream { server { listen 127.0.0.1:%d; proxy_pass 127.0.0.1:%d; proxy_half_close %s; } }
                """;
        Files.writeString(file, configuration.formatted(proxyPort, collectorPort, name.equals("nginx") ? "off" : "on"));
        var proxy = ExternalProgram.start(
                folder,
                haproxy
                        ? List.of("haproxy", "-db", "-f", file.toString())
                        : List.of("nginx", "-p", folder.toString(), "-e", "stderr", "-c", file.toString()));
        proxy.awaitListening(proxyPort);
        return proxy;
    }
}
