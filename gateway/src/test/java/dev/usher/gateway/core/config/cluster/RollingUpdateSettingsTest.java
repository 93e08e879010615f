package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ReferenceConfigFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RollingUpdateSettingsTest {

    private final JsonObject update = JsonObject.of("mode", "auto", "method", "immediate", "version", "2.5.0");

    @Test
    void onlyAScheduleFiresAndInItsTimeZone() {
        assertThat(parse(update).nextFiringAfter(Instant.EPOCH)).isEmpty();

        update.put("method", "schedule").put("cron", "0 2 * * *").put("time_zone", "Asia/Tokyo");
        assertThat(parse(update).nextFiringAfter(Instant.EPOCH)).contains(Instant.parse("1970-01-01T17:00:00Z"));
    }

    @Test
    void valuesAreWhatWasReadAndCanBeReadAgain() {
        var settings =
                parse(update.put("time_zone", "Asia/Tokyo").put("canary", 14).put("allow_version_skip", true));

        assertThat(settings.values()).containsAllEntriesOf(update.getMap());
        assertThat(parse(new JsonObject(settings.values()))).isEqualTo(settings);
    }

    @Test
    void rejectsAnUnknownTimeZoneAndTooManyCanaries() {
        assertThatThrownBy(() -> parse(update.put("time_zone", "Mars").put("canary", 15)))
                .hasMessageContainingAll("\"Mars\" (expected: a time zone", "15 (expected: 0..14)");
    }

    @Test
    void aFileWithUpdatesNeedsControlAndStore() throws IOException {
        var folder = ReferenceConfigFiles.FOLDER;
        var text = Files.readString(folder.resolve("minimal.yaml")) + "    update: " + update;

        assertThatThrownBy(() -> GatewayConfiguration.parse("gateway.yaml", text, folder, _ -> null))
                .hasMessageContaining("control and store, for the rolling updates of cluster local");
    }

    private static RollingUpdateSettings parse(JsonObject update) {
        return Objects.requireNonNull(
                SampleSettings.parse(JsonObject.of("update", update).encode()).update());
    }
}
