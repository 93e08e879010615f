package dev.usher.gateway.monitoring;

import static dev.usher.gateway.monitoring.MonitoringFiles.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.testkit.ExternalProgram;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertRulesTest {
    private static final String RUNBOOKS = "docs/operate/runbooks.md";

    private final List<JsonObject> alerts = MonitoringFiles.alerts();
    private final List<String> names =
            alerts.stream().map(alert -> alert.getString("alert")).toList();
    private final String page = MonitoringFiles.read(Path.of("..", RUNBOOKS));

    @Tag("soak")
    @Test
    void promtoolPassesTheUnitTests(@TempDir Path folder) {
        assertThat(ExternalProgram.run(folder, "promtool", "test", "rules", MonitoringFiles.ALERT_TESTS.toString()))
                .contains("SUCCESS");
    }

    @Test
    void theUnitTestsShowEveryAlertFiringAndQuiet() {
        assertThat(testedAlerts(true)).containsExactlyInAnyOrderElementsOf(names);
        assertThat(testedAlerts(false)).containsExactlyInAnyOrderElementsOf(names);
    }

    private static List<String> testedAlerts(boolean firing) {
        return MonitoringFiles.alertTests().stream()
                .flatMap(test -> objects(test, "alert_rule_test"))
                .filter(check -> check.getJsonArray("exp_alerts").isEmpty() != firing)
                .map(check -> check.getString("alertname"))
                .distinct()
                .toList();
    }

    @Test
    void everyAlertHasASeverityASummaryAndARunbookOfItsOwn() {
        assertThat(alerts).isNotEmpty().allSatisfy(alert -> {
            var annotations = alert.getJsonObject("annotations");
            assertThat(alert.getJsonObject("labels").getString("severity")).isIn("critical", "warning", "info");
            assertThat(annotations.getString("summary")).isNotBlank();
            assertThat(annotations.getString("runbook_url"))
                    .isEqualTo(RUNBOOKS + "#" + alert.getString("alert").toLowerCase(Locale.ROOT));
        });
        assertThat(find("(?m)^### (Usher\\w+)\n\n[^#\n]", page)).containsExactlyElementsOf(names);
        assertThat(find("]\\(#(usher\\w+)\\)", page).stream().distinct())
                .containsExactlyInAnyOrderElementsOf(names.stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .toList());
    }

    @Test
    void theCommandsOfTheRunbooksExist() {
        var runbooks = find("(?s)\n## Runbooks\n(.*)", page).getFirst();
        var context = new CommandEnvironment(
                Terminal.system(), Map.of(), new FakeTicker(), _ -> {}, ZoneOffset.UTC, new SecureRandom());

        var commands = find("`usher ([^`|>]+)", runbooks);

        assertThat(commands).hasSizeGreaterThan(names.size());
        for (var command : commands) {
            var words = command.strip().split(" ", -1);
            assertThatCode(() -> Usher.commandLine(context, words).parseArgs(words))
                    .as(command)
                    .doesNotThrowAnyException();
        }
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
