package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An export is no worse off for being split: not by the size of its parts, by its repeat, or by other exports.
class HarmlessSplitIT {
    private static final String BY_RESOURCE = "resource:service.name";

    private final Samplers directors = new Samplers(3);
    private final Samplers.Sampler odd = directors.all.getFirst();
    private final ExportTraceServiceRequest export = TraceBatches.ofServices(new Random(1), 90, 2);
    private final ScaledTicker time = new ScaledTicker(1);

    @AfterEach
    void stop() {
        directors.close();
    }

    @ParameterizedTest
    @CsvSource({"'', gzip,  gzip", "'', identity, ", "gzip: false, gzip, ", "gzip: true, identity, gzip"})
    void partsAreCompressedIfTheExportWasUnlessTheServiceSaysOtherwise(String keys, String sent, String expected) {
        var body = sent.equals("gzip") ? ExportBodies.gzip(export.toByteArray()) : export.toByteArray();
        try (var gateway = start(BY_RESOURCE, keys)) {
            assertThat(post(gateway, "/v1/traces", body, "content-encoding", sent))
                    .isEqualTo(200);

            assertEachSpanOnce();
            assertThat(directors.all)
                    .flatMap(each -> each.taken)
                    .map(part -> part.headers().get("content-encoding"))
                    .containsOnly(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_RESOURCE, "trace_id"})
    void aPartThatIsTooLargeGoesToItsDirectorInSmallerPieces(String hashOn) {
        try (var gateway = start(hashOn, "")) {
            directors.export(gateway, PROTOBUF, export);
            var shares = directors.all.stream().map(Samplers.Sampler::spans).toList();
            directors.forget();
            refuseAbove(export.getSerializedSize() / 12);

            var reply = directors.export(gateway, PROTOBUF, export);

            assertThat(reply.status()).isEqualTo(200);
            assertThat(reply.body()).isEmpty();
            for (int i = 0; i < shares.size(); i++) {
                assertThat(directors.all.get(i).spans()).containsExactlyInAnyOrderElementsOf(shares.get(i));
            }
        }
    }

    @Test
    void theSenderGets413IfNoPieceIsSmallEnough() {
        refuseAbove(0);
        try (var gateway = start(BY_RESOURCE, "")) {
            var body = ExportBodies.gzip(export.toByteArray());

            assertThat(post(gateway, "/v1/traces", body, "content-encoding", "gzip"))
                    .isEqualTo(413);
        }
    }

    @ParameterizedTest
    @CsvSource({BY_RESOURCE + ", false", BY_RESOURCE + ", true", "trace_id, false", "trace_id, true"})
    void aRepeatBringsOnlyWhatNoDirectorHasAccepted(String hashOn, boolean directorsChange) {
        throttle();
        try (var gateway = start(hashOn, "")) {
            assertThat(directors
                            .export(gateway, GRPC, export, "grpc-timeout", "61S")
                            .status())
                    .isEqualTo(14);
            assertThat(directors
                            .export(gateway, GRPC, export, "grpc-timeout", "62S")
                            .status())
                    .isEqualTo(14);
            odd.otherwise = null;
            if (directorsChange) {
                gateway.setHealth(odd.name(), DirectorHealth.DOWN);
            }

            assertThat(directors.export(gateway, GRPC, export).status()).isZero();

            assertEachSpanOnce();
            directors.forget();
            directors.export(gateway, GRPC, export);
            assertEachSpanOnce();
        }
    }

    @ParameterizedTest
    @CsvSource({"/v1/traces, b, 0", "/b/v1/traces, a, 0", "/v1/traces, a, 6"})
    void theSameBodyIsNoRepeatWithAnotherHeaderOrPathOrMuchLater(String path, String tenant, int minutes) {
        throttle();
        try (var gateway = start(BY_RESOURCE, "")) {
            assertThat(post(gateway, "/v1/traces", export.toByteArray(), "x-scope-orgid", "a"))
                    .isEqualTo(503);
            gateway.awaitIdle();
            odd.otherwise = null;
            directors.forget();
            time.skip(Duration.ofMinutes(minutes));

            assertThat(post(gateway, path, export.toByteArray(), "x-scope-orgid", tenant))
                    .isEqualTo(200);

            assertEachSpanOnce();
        }
    }

    @Test
    void anExportWhoseSenderHasLeftEndsLongBeforeItsTimeout() throws IOException {
        directors.all.forEach(each -> each.otherwise = _ -> {});
        var body = new String(ExportBodies.json(TraceBatches.ofServices(new Random(1), 1, 1)), ISO_8859_1);
        try (var gateway = start(BY_RESOURCE, "")) {
            try (var sender = RawClient.connect(gateway.port())) {
                sender.send("POST /v1/traces HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                        + "Content-Length: " + body.length() + "\r\n\r\n" + body);
                ConnectionFaults.await("a Director has the export", () -> seen() == 1);
            }

            time.skip(Duration.ofSeconds(6));

            assertThat(gateway.logEntry(0).detail()).contains("the sender has left");
        }
    }

    @Test
    void aHungClusterLeavesMemoryForAnother() {
        odd.otherwise = _ -> {};
        var large = TraceBatches.ofServices(new Random(1), 1, 900).toByteArray();
        var cluster = "{name: %s, directors: %s, " + balancing(BY_RESOURCE) + "}";
        var options = TestGatewayOptions.withPooledBuffers()
                .bufferBytes(8 << 20)
                .listener("routes: [{match: {path_prefix: /hung}, target: {cluster: hung}}, {target: {cluster: well}}]")
                .clusters("[" + cluster.formatted("hung", Samplers.addresses(directors.all.subList(0, 1))) + ", "
                        + cluster.formatted("well", Samplers.addresses(directors.all.subList(1, 3))) + "]");
        try (var gateway = options.start()) {
            var replies = new ArrayList<Future<Samplers.Reply>>();
            while (replies.stream().noneMatch(Future::isComplete)) {
                var reply = directors.post(gateway, PROTOBUF, "/hung/v1/traces", large);
                replies.add(reply);
                ConnectionFaults.await("it is sent or refused", () -> reply.isComplete() || seen() == replies.size());
            }

            assertThat(Samplers.await(replies.getLast()).status()).isEqualTo(503);
            assertThat(post(gateway, "/v1/traces", large)).isEqualTo(200);

            odd.stop();
            replies.forEach(Samplers::await);
        }
    }

    private TestGateway start(String hashOn, String traces) {
        return TestGatewayOptions.withPooledBuffers()
                .ticker(time)
                .listener("target: {cluster: eu-west}, timeouts: {response: 10m}")
                .clusters("[{name: eu-west, directors: %s, %s, services: {default: {traces: {%s}}}}]"
                        .formatted(Samplers.addresses(directors.all), balancing(hashOn), traces))
                .start();
    }

    private static String balancing(String hashOn) {
        return "balancing: {policy: consistent_hash, hash_on: '" + hashOn + "'}";
    }

    private int post(TestGateway gateway, String path, byte[] body, String... headers) {
        return Samplers.await(directors.post(gateway, PROTOBUF, path, body, headers))
                .status();
    }

    private void throttle() {
        odd.otherwise = request -> {
            request.response().putHeader("retry-after", "9").putTrailer("grpc-retry-pushback-ms", "9000");
            Samplers.answer(request, 503, 14, new byte[0]);
        };
    }

    private void refuseAbove(int bytes) {
        for (var each : directors.all) {
            each.only = part -> part.body().length > bytes;
            each.otherwise = request -> Samplers.answer(request, 413, 8, new byte[0]);
        }
    }

    private int seen() {
        return directors.all.stream().mapToInt(each -> each.seen.size()).sum();
    }

    private void assertEachSpanOnce() {
        var taken =
                directors.all.stream().flatMap(each -> each.spans().stream()).toList();
        assertThat(taken.size()).isEqualTo(Samplers.spansOf(export).size());
        assertThat(taken).containsExactlyInAnyOrderElementsOf(Samplers.spansOf(export));
    }
}
