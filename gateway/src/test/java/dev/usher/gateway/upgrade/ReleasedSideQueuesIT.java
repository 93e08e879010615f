package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static dev.usher.gateway.upgrade.RecordedInstallation.SIDE_QUEUES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Opens the spools in which each release has left messages aside, in the queues of single Devices, and in a shared
/// one.
@Tag("soak")
@Tag("upgrades")
class ReleasedSideQueuesIT {

    private record Line(Map<String, String> resource, String text) {
        String attribute(String key) {
            return resource.getOrDefault(key, "");
        }
    }

    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream gelfBytes = new ByteArrayOutputStream();

    @AutoClose
    private final StubDirector logs = StubDirector.scripted("logs", connection -> {
        for (var request = connection.request(); request != null; request = connection.request()) {
            ExportLogsServiceRequest.parseFrom(request.body().toString().getBytes(ISO_8859_1))
                    .getResourceLogsList()
                    .forEach(this::collect);
            connection.ok("");
        }
    });

    @AutoClose
    private final StubDirector gelf = StubDirector.scripted(
            "gelf", connection -> connection.socket().getInputStream().transferTo(gelfBytes));

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @EnumSource(from = "V0_5_0")
    void everyMessageIsExportedFromItsQueueAndReplayedOnceInTheOrderOfItsDevice(Release release) throws Exception {
        try (var installation = new RecordedInstallation(release, SIDE_QUEUES, folder)) {
            installation.edit(
                    "gateway.yaml",
                    text -> RecordedInstallation.leadingTo(logs, text).replace("gelf: 902", "gelf: " + gelf.port()));
            assertExportsAsRecorded("throttled");
            assertExportsAsRecorded("refused");
            var throttled = sent("throttled");
            var refused = sent("refused");
            var events = String.join("\0", sent("gelf")) + "\0";

            var gateway = installation.start();
            Eventually.holds(
                    "the backlog is replayed",
                    LIMIT,
                    () -> linesOf("throttled").count() >= throttled.size() && gelfBytes.size() >= events.length());
            runSpoolCommand("retry", "refused");
            Eventually.holds(
                    "what was aside is replayed",
                    LIMIT,
                    () -> linesOf("refused").count() >= refused.size());

            var byDevice = linesOf("throttled")
                    .collect(groupingBy(line -> line.attribute("client.address"), mapping(Line::text, toList())));
            assertThat(byDevice).isEqualTo(throttled.stream().collect(groupingBy(text -> text.split(" ", 4)[2])));
            assertThat(linesOf("refused"))
                    .allSatisfy(line -> assertThat(line.resource())
                            .containsEntry("usher.certificate_name", "firewall")
                            .containsEntry("tls.client.subject", "CN=firewall"))
                    .map(Line::text)
                    .isEqualTo(refused);
            assertThat(gelfBytes.toString(UTF_8)).isEqualTo(events);
            assertThat(gateway.output()).doesNotContain("ERROR");
        }
    }

    /// Today's lines may have more fields than the recorded ones.
    private void assertExportsAsRecorded(String listener) throws IOException {
        var recorded = Files.readAllLines(folder.resolve(listener + ".json"));
        var exported = folder.resolve(listener + "-today.json");
        runSpoolCommand("export", listener, "--to", exported.toString());

        assertThat(Files.readAllLines(exported))
                .zipSatisfy(
                        recorded,
                        (found, expected) -> assertThat(new JsonObject(found).getMap())
                                .containsAllEntriesOf(new JsonObject(expected).getMap()));
    }

    private void runSpoolCommand(String verb, String... more) {
        var first = Stream.of("spool", verb, folder.resolve("gateway.yaml").toString());
        var arguments = Stream.concat(first, Stream.of(more)).toArray(String[]::new);
        try (var command = JavaProcess.start(folder.resolve("command.log"), List.of(), Usher.class, arguments)) {
            assertThat(command.exitCode(90)).as(command::output).isZero();
        }
    }

    private void collect(ResourceLogs device) {
        var resource = device.getResource().getAttributesList().stream()
                .collect(toMap(KeyValue::getKey, each -> each.getValue().getStringValue()));
        device.getScopeLogs(0)
                .getLogRecordsList()
                .forEach(each -> lines.add(new Line(resource, each.getBody().getStringValue())));
    }

    private Stream<Line> linesOf(String listener) {
        return lines.stream().filter(line -> line.attribute("usher.listener").equals(listener));
    }

    private List<String> sent(String listener) throws IOException {
        return Files.readAllLines(folder.resolve("sent/" + listener + ".txt"));
    }
}
