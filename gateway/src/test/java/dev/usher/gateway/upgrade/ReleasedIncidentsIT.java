package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.INCIDENTS;
import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Opens the `data_dir` of each release's gateway without a store, which had incidents of all kinds and was killed
/// twice.
@Tag("soak")
@Tag("upgrades")
class ReleasedIncidentsIT {

    private final List<LogRecord> records = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @EnumSource(from = "V0_4_0")
    void theIncidentsOfAKilledGatewayAreListedAndItsSpoolGoesOutByOtlp(Release release, @TempDir Path folder)
            throws Exception {
        try (var director = collectingLogs();
                var installation = new RecordedInstallation(release, INCIDENTS, folder)) {
            installation.edit("gateway.yaml", text -> RecordedInstallation.leadingTo(director, text));
            var incidents = new RecordedIncidents(folder);
            var sent = Files.readAllLines(folder.resolve("sent.txt"));

            var gateway = installation.start();

            incidents.assertListedBy(installation.api);
            var listed = RecordedIncidents.listedBy(installation.api);
            assertThat(listed).map(each -> each.getString("kind")).contains("loss", "refusal", "spooling", "fallback");
            assertThat(listed)
                    .as("the end that the release found, and that of the file which its last process left")
                    .filteredOn(each -> each.getString("kind").equals("unclean_end"))
                    .hasSize(2)
                    .noneMatch(each -> each.getString("effect").contains("unknown"));
            Eventually.holds("the spool is replayed", LIMIT, () -> records.size() >= sent.size());
            assertThat(records.stream().sorted(Comparator.comparingLong(LogRecord::getTimeUnixNano)))
                    .map(each -> each.getBody().getStringValue())
                    .isEqualTo(sent);
            assertThat(gateway.output()).doesNotContain("ERROR", "is left out");
        }
    }

    private StubDirector collectingLogs() {
        return StubDirector.scripted("logs", connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                var export = ExportLogsServiceRequest.parseFrom(
                        request.body().toString().getBytes(ISO_8859_1));
                export.getResourceLogsList()
                        .forEach(device -> records.addAll(device.getScopeLogs(0).getLogRecordsList()));
                connection.ok("");
            }
        });
    }
}
