package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentCommandsIT extends CommandFixture {
    IncidentCommandsIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void theStatusTellsOfTheLastDayAndKeepsItsExitCode() {
        assertThat(run("status").ok()).contains("Earlier: no incidents since ", "kept in memory only");
        incidentSource.loseAt(time.epochMillis());

        time.advance(Duration.ofHours(8));
        assertThat(run("status").ok()).contains("Earlier: lost 40 messages, all from 0.0.0.7, until 8 h ago");

        time.advance(Duration.ofDays(1));
        assertThat(run("status").ok()).contains("Earlier: no incidents in the last day");
    }

    @Test
    void getListsThoseOfTheGivenTime() {
        incidentSource.loseAt(time.epochMillis());
        time.advance(Duration.ofDays(3));

        for (var line : List.of(
                "get incidents",
                "get incidents --since 7d",
                "get Incident --since=7days",
                "get incidents --since 1w",
                "get incidents --listener syslog --cluster logs")) {
            assertThat(run(line).ok()).containsSubsequence("syslog", "lost 40 messages", "overflowed", "0.0.0.7 (40)");
        }
        assertThat(run("get incidents --since 48h").err()).contains("No incidents match", "knows of them since");
        assertThat(new JsonObject(run("get incidents -o json").ok()).getInteger("total"))
                .isEqualTo(1);
    }
}
