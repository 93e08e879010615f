package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.TrafficStep;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends every kind of answer and of loss, and holds all views of the traffic against one table.
@Timeout(60)
class ViewsAgreeIT {
    private static final String GRPC = "content-type: application/grpc";
    private static final IpAddress SENDER = IpAddress.of(InetAddress.getLoopbackAddress());

    /// The last column says whether the answer counts against a Director that has no peers.
    @ParameterizedTest
    @CsvSource(textBlock = """
            200,   , ,                          delivered,  ,                          false
            301,   , ,                          redirected, status_301,                false
            308,   , ,                          redirected, status_308,                false
            400,   , ,                          lost,       status_400,                false
            401,   , ,                          lost,       status_401,                false
            404,   , ,                          lost,       status_404,                false
            260,   , ,                          lost,       status_260,                false
            408,   , ,                          lost,       status_408,                false
            429,   , ,                          refused,    status_429,                true
            500,   , ,                          lost,       status_500,                true
            500,   , retry-after: 1,            lost,       status_500,                true
            501,   , ,                          lost,       status_501,                false
            502,   , ,                          refused,    status_502,                true
            503,   , ,                          refused,    status_503,                true
            503,   , retry-after: 1,            refused,    status_503,                true
            200,  0, ,                          delivered,  ,                          false
            200,  3, ,                          lost,       status_INVALID_ARGUMENT,   false
            200,  4, ,                          refused,    status_DEADLINE_EXCEEDED,  false
            200,  8, ,                          lost,       status_RESOURCE_EXHAUSTED, true
            200,  8, grpc-retry-pushback-ms: 5, refused,    status_RESOURCE_EXHAUSTED, true
            200, 10, ,                          refused,    status_ABORTED,            false
            200, 12, ,                          lost,       status_UNIMPLEMENTED,      false
            200, 13, ,                          lost,       status_INTERNAL,           true
            200, 14, ,                          refused,    status_UNAVAILABLE,        true
            200, 15, ,                          refused,    status_DATA_LOSS,          true
              0,   , ,                          refused,    director_reset,            true
            """)
    void anAnswer(
            int status,
            @Nullable Integer grpcStatus,
            @Nullable String field,
            String fate,
            @Nullable String code,
            boolean atFault)
            throws IOException {
        var type = grpcStatus == null ? "content-type: text/plain" : GRPC;
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = TestGatewayOptions.with()
                        .director("one", listener.getLocalPort())
                        .service(ServiceSettings.Protocol.H2C, null)
                        .token("agent", "secret", Long.MAX_VALUE)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())
                        .request(1, "POST", "/", false, type, "authorization: Bearer secret", "content-length: 5")
                        .data(1, "\0\0\0\0\0", true);
                var director = RawHttp2Connection.accept(listener)) {
            int stream = director.nextRequest().streamId();
            director.awaitFrame(Http2FrameTypes.DATA);
            var further = Objects.requireNonNullElse(field, "x: y");
            if (status == 0) {
                director.reset(stream, (int) Http2Error.INTERNAL_ERROR.code());
            } else if (grpcStatus == null) {
                director.respond(stream, status, false, type, further).data(stream, "my\nwords", true);
            } else {
                director.respond(stream, status, false, type)
                        .headers(stream, true, "grpc-status: " + grpcStatus, "grpc-message: my%20words", further);
            }
            client.response(1);
            gateway.awaitIdle();

            int failed = fate.equals("lost") || fate.equals("refused") ? 1 : 0;
            assertThat(metric(gateway, "usher_director_requests_total", "failed"))
                    .isEqualTo(failed);
            assertThat(gateway.dataPlane()
                            .takeTrafficLedger(SampleClusters.EU_WEST)
                            .failed())
                    .isEqualTo(failed);
            assertThat(chart(gateway).failures()).isEqualTo(failed);
            var step = assertStatus(gateway, fate, code);
            assertThat(step.troubles().values())
                    .allMatch(each -> Objects.equals(each.quote(), status == 0 ? null : "my words"));
            assertThat(metric(gateway, "usher_request_outcomes_total", fate)).isOne();
            assertThat(gateway.directorState("one").faults()).isEqualTo(atFault ? 1 : 0);
            var explained = gateway.dataPlane()
                    .explainer()
                    .find(new ExplainQuery(false, true, true, null, null, null, null), 1)
                    .join()
                    .getFirst();
            assertThat(explained.accepted()).isEqualTo(code == null);
            assertThat(explained.stages().getLast().detail().endsWith(": my words"))
                    .isEqualTo(status != 0 && code != null);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            udp, session: source, timeouts: {queue: 100ms}              | no_healthy_director
            udp, session: none, timeouts: {queue: 100ms}                | no_healthy_director
            udp, director_protocol: tcp, timeouts: {queue: 100ms}       | given_up
            tcp, framing: lf, messages: {queue_timeout: 100ms}          | given_up
            tcp, framing: octet_counted                                 | bad_request
            """)
    void aMessageThatReachesNoDirector(String settings, String code) throws IOException {
        try (var director = new SocketDirector("one");
                var device = new UdpPeer();
                var gateway = TestGatewayOptions.with()
                        .directors(director)
                        .listener("spool: off, protocol: " + settings)
                        .start()) {
            gateway.setHealth("one", DirectorHealth.DOWN);

            if (settings.startsWith("udp")) {
                device.send(gateway, "<13>text");
            } else {
                sendByTcp(gateway);
            }

            assertOneLostMessage(gateway, "dropped", code);
        }
    }

    @Test
    void aDatagramWhoseDirectorFails() {
        try (var director = new UdpPeer();
                var device = new UdpPeer();
                var gateway = TestGatewayOptions.with()
                        .director("one", director.port())
                        .listener("protocol: udp, session: source, spool: off")
                        .start()) {
            device.send(gateway, "<13>text");
            director.await(0);

            gateway.setHealth("one", DirectorHealth.DOWN);

            assertOneLostMessage(gateway, "possibly_lost", "possibly_lost");
        }
    }

    private static void sendByTcp(TestGateway gateway) throws IOException {
        try (var device = Sockets.connect(gateway.port())) {
            Sockets.write(device, "<13>text\n");
        }
        gateway.logEntry(0);
    }

    private static void assertOneLostMessage(TestGateway gateway, String outcome, String code) {
        ConnectionFaults.await("the ledger has the loss", () -> gateway.ledger().dropped() == 1);
        gateway.awaitPeriodicRun();

        assertThat(gateway.ledger().waiting()).isZero();
        assertThat(metric(gateway, "usher_frames_total", outcome)).isOne();
        var ledger = gateway.dataPlane().takeTrafficLedger(SampleClusters.EU_WEST);
        assertThat(ledger.messages().failed()).isOne();
        assertThat(chart(gateway).failures()).as("a message is no request").isEqualTo(ledger.failed());
        assertStatus(gateway, "lost", code);
    }

    private static ListenerLastMinute.Step assertStatus(TestGateway gateway, String fate, @Nullable String code) {
        var overview = gateway.dataPlane().overview();
        overview.measureNow();
        var step = overview.listeners().getFirst().steps().getLast();
        boolean lost = fate.equals("lost");

        assertThat(step.flow().lost().count()).isEqualTo(lost ? 1 : 0);
        assertThat(overview.topSenders()).isNotEmpty().allMatch(each -> each.lost() > 0 == lost);
        assertThat(overview.findings().stream().anyMatch(each -> each.state() == Finding.State.LOSING))
                .isEqualTo(lost);
        if (code == null) {
            assertThat(step.troubles()).isEmpty();
            assertThat(step.flow().delivered().count()).isOne();
        } else {
            assertThat(overview.findings())
                    .anyMatch(each ->
                            each.needsAttention() && code.equals(each.subject().code()));
            assertThat(step.troubles()).anySatisfy((trouble, occurrences) -> {
                assertThat(List.of(trouble.lost(), trouble.code())).isEqualTo(List.of(lost, code));
                assertThat(occurrences.senders()).isEqualTo(Map.of(SENDER, 1L));
            });
        }
        return step;
    }

    private static TrafficStep chart(TestGateway gateway) {
        return gateway.dataPlane()
                .sampleTraffic()
                .join()
                .of(SampleClusters.EU_WEST)
                .toStep();
    }

    private static double metric(TestGateway gateway, String name, String outcome) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith(name + "{") && line.contains("outcome=\"" + outcome + "\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
