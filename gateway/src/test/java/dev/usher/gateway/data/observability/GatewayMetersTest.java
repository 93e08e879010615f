package dev.usher.gateway.data.observability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.data.count.DeviceAccounts;
import dev.usher.gateway.data.count.ExchangeMeters;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.testkit.SampleClusters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GatewayMetersTest {

    private final SnapshotHolder snapshots = new SnapshotHolder();
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final MetricRegistry metrics = new MetricRegistry();
    private final GatewayMeters meters =
            new GatewayMeters(new DeviceAccounts(GatewayProcessSettings.DEVICE_ACCOUNTS_DEFAULT, Ticker.system()));
    private final ListenerMeters agents = meters.listener(new ListenerName("agents"));
    private final ExchangeMeters euWest = agents.forCluster(SampleClusters.EU_WEST);

    private final AccessLog accessLog = new AccessLog() {
        @Override
        public void write(AccessLogEntry entry) {}

        @Override
        public long dropped() {
            return 7;
        }
    };

    @BeforeEach
    void publishTwoDirectors() {
        metrics.add(meters);
        metrics.add(new DirectorMetrics(snapshots, directorStates, List::of));
        publish(1, SampleClusters.directors(2));
    }

    @Test
    void countsConnectionsHandshakesAndRejections() {
        agents.connectionOpened();
        agents.connectionOpened();
        agents.connectionClosed();
        agents.rejected(RejectionCause.ACL_DENIED);
        agents.handshakeFinished(true);
        agents.handshakeFinished(false);

        assertThat(metrics.scrape().lines())
                .contains(
                        "usher_listener_connections{listener=\"agents\"} 1.0",
                        "usher_connections_total{listener=\"agents\"} 2.0",
                        "usher_refused_total{listener=\"agents\",reason=\"acl_denied\"} 1.0",
                        "usher_refused_total{listener=\"agents\",reason=\"token_missing\"} 0.0",
                        "usher_tls_handshakes_total{listener=\"agents\",result=\"ok\"} 1.0",
                        "usher_tls_handshakes_total{listener=\"agents\",result=\"failed\"} 1.0");
    }

    @Test
    void countsExchangesByClusterAndStatusClass() {
        euWest.finished(200, TimeUnit.MICROSECONDS.toNanos(700), 1024, 17);
        euWest.finished(204, TimeUnit.MILLISECONDS.toNanos(3), 0, 0);
        euWest.finished(0, TimeUnit.SECONDS.toNanos(60), 5, 0);
        euWest.retried();
        agents.unrouted().finished(404, 1_000, 0, 0);

        assertThat(metrics.scrape().lines())
                .contains(
                        "usher_requests_total{cluster=\"eu-west\",code_class=\"2xx\",listener=\"agents\"} 2.0",
                        "usher_requests_total{cluster=\"eu-west\",code_class=\"none\",listener=\"agents\"} 1.0",
                        "usher_requests_total{cluster=\"\",code_class=\"4xx\",listener=\"agents\"} 1.0",
                        "usher_bytes_total{direction=\"in\",listener=\"agents\"} 1029.0",
                        "usher_bytes_total{direction=\"out\",listener=\"agents\"} 17.0",
                        "usher_retries_total{cluster=\"eu-west\"} 1.0");
    }

    @Test
    void countsGrpcCallsByStatus() {
        euWest.grpcFinished(0);
        euWest.grpcFinished(14);
        euWest.grpcFinished(14);
        euWest.grpcFinished(99);

        var series = "usher_grpc_calls_total{cluster=\"eu-west\",grpc_status=";
        assertThat(metrics.scrape().lines().filter(line -> line.startsWith(series)))
                .containsExactlyInAnyOrder(
                        series + "\"OK\",listener=\"agents\"} 1.0",
                        series + "\"UNAVAILABLE\",listener=\"agents\"} 2.0",
                        series + "\"UNKNOWN\",listener=\"agents\"} 1.0");
    }

    @Test
    void durationsAreAHistogram() {
        euWest.finished(200, TimeUnit.MILLISECONDS.toNanos(1), 0, 0);
        euWest.finished(200, TimeUnit.MILLISECONDS.toNanos(3), 0, 0);
        euWest.finished(200, TimeUnit.SECONDS.toNanos(31), 0, 0);

        var series = "{cluster=\"eu-west\",listener=\"agents\"";
        assertThat(metrics.scrape().lines())
                .contains(
                        "# TYPE usher_request_duration_seconds histogram",
                        "usher_request_duration_seconds_bucket" + series + ",le=\"0.001\"} 1",
                        "usher_request_duration_seconds_bucket" + series + ",le=\"0.005\"} 2",
                        "usher_request_duration_seconds_bucket" + series + ",le=\"30.0\"} 2",
                        "usher_request_duration_seconds_bucket" + series + ",le=\"+Inf\"} 3",
                        "usher_request_duration_seconds_count" + series + "} 3",
                        "usher_request_duration_seconds_sum" + series + "} 31.004");
    }

    @Test
    void reportsStateAndRequestsOfEachDirector() {
        var first = directorStates.of(SampleClusters.directors(2).getFirst());
        first.updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", 0));
        InFlightSlot.acquire(SampleClusters.endpoint(first)).release(false);
        InFlightSlot.acquire(SampleClusters.endpoint(first)).release(true);
        InFlightSlot.acquire(SampleClusters.endpoint(first));

        var series = "{cluster=\"eu-west\",director=\"director-1\"";
        assertThat(metrics.scrape().lines())
                .contains(
                        "usher_director_state" + series + ",state=\"healthy\"} 1.0",
                        "usher_director_state" + series + ",state=\"unhealthy\"} 0.0",
                        "usher_director_state{cluster=\"eu-west\",director=\"director-2\",state=\"unknown\"} 1.0",
                        "usher_director_in_flight" + series + "} 1.0",
                        "usher_director_requests_total" + series + ",outcome=\"ok\"} 1.0",
                        "usher_director_requests_total" + series + ",outcome=\"failed\"} 1.0");
    }

    @Test
    void aRemovedDirectorHasNoMetrics() {
        publish(2, SampleClusters.directors(1));

        assertThat(metrics.scrape()).contains("director-1").doesNotContain("director-2");
    }

    @Test
    void aDrainingDirectorIsReportedAsDrainingWhateverItsHealth() {
        publish(2, List.of(SampleClusters.director("director-1", 1).withEligibility(Eligibility.DRAINING)));

        assertThat(metrics.scrape())
                .contains("director=\"director-1\",state=\"draining\"} 1.0")
                .contains("director=\"director-1\",state=\"unknown\"} 0.0");
    }

    @Test
    void reportsTheValuesOfOtherComponents() {
        setValuesOfOtherComponents();

        assertThat(metrics.scrape().lines())
                .contains("usher_access_log_dropped_total 7.0")
                .anyMatch(line -> line.startsWith("usher_build_info{") && line.contains("version=\"1.2.3\""))
                .anyMatch(line -> line.startsWith("jvm_memory_used_bytes{"));
    }

    @Test
    void aPartThatRegistersAfterTheFirstScrapeIsInTheNext() {
        assertThat(metrics.scrape()).doesNotContain("usher_access_log_dropped");

        metrics.bind(accessLog);

        assertThat(metrics.scrape()).contains("usher_access_log_dropped_total 7.0");
    }

    @Test
    void sourcesShareAMetricAndEachIsReadOnceForAScrape() {
        var reads = new AtomicInteger();
        metrics.add(out -> out.gauge("reads", "Reads.").add(reads.incrementAndGet(), "part", "a"));
        metrics.add(out -> out.gauge("reads", "Reads.").add(reads.incrementAndGet(), "part", "b"));

        assertThat(metrics.scrape().lines())
                .containsOnlyOnce("# TYPE reads gauge", "reads{part=\"a\"} 1.0", "reads{part=\"b\"} 2.0");
        assertThat(reads).hasValue(2);
    }

    @Test
    @Tag("full")
    void promtoolAcceptsTheMetrics() throws IOException, InterruptedException {
        setValuesOfOtherComponents();
        euWest.finished(200, 1, 1, 1);

        var promtool = new ProcessBuilder("promtool", "check", "metrics")
                .redirectErrorStream(true)
                .start();
        try (var in = promtool.outputWriter(StandardCharsets.UTF_8)) {
            in.write(metrics.scrape());
        }
        var output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).isEmpty();
        assertThat(promtool.waitFor()).isZero();
    }

    private void setValuesOfOtherComponents() {
        metrics.bind(new ProcessMetrics("1.2.3"));
        metrics.bind(accessLog);
    }

    private void publish(long version, List<Director> directors) {
        var cluster = SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, new ArrayList<>(directors));
        snapshots.publish(_ -> SampleClusters.snapshot(version, cluster));
    }
}
