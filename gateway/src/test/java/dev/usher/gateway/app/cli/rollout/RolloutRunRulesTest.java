package dev.usher.gateway.app.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutRunRulesTest {
    private final DirectorProgram program = new DirectorProgram(List.of("sh", "{address}", "{name}.log"), false);

    @ParameterizedTest
    @ValueSource(strings = {"-oOption=x", "-v", "a;b", "a b", "$(a)", "`a`", "a\nb", "@a", "../a", "{name}", ""})
    void noNameOrAddressBecomesAnOptionOrACommand(String text) {
        assertThatThrownBy(() -> program.prepare("a", text)).hasMessageStartingWith("address: ");
        assertThatThrownBy(() -> program.prepare(text, "a")).hasMessageStartingWith("name: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "::1", "fe80::1%eth0", "otel_1.example.com."})
    void everyKindOfAddressIsPassed(String address) throws IOException {
        assertThat(program.prepare("a", address).command()).containsExactly("sh", address, "a.log");
    }

    @Test
    void advisedCommandsCanBePastedIntoAShell() {
        assertThat(DirectorProgram.quote(List.of("ops@{address}", "it's $x", "", "{a,b}", "a\nb")))
                .isEqualTo("ops@{address} 'it'\\''s $x' '' '{a,b}' 'a'$'\\n''b'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "waiting", "paused", "rolling_back"})
    void anUnfinishedRolloutAllowsNoStep(String state) {
        var directors = List.of(director("a", report("x", "healthy", 0)), director("b", report("x", "healthy", 0)));

        assertThat(reading(state, directors).obstacleFor("a")).contains("a rollout of main is " + state);
        assertThat(reading("failed", directors).obstacleFor("a")).isNull();
    }

    @Test
    void theLastDirectorOfAnotherGatewayStays() {
        var reading = reading(
                "idle",
                List.of(
                        director("a", report("x", "healthy", 0), report("y", "healthy", 0)),
                        director("b", report("x", "healthy", 0), report("y", "ejected", 0))));

        assertThat(reading.obstacleFor("a")).contains("0 of 2 Directors would serve at gateway y");
        assertThat(reading.obstacleFor("b")).isNull();
    }

    @Test
    void failuresStayCountedWhenAGatewayIsReplaced() {
        var tally = new AnswerTally(failures("old", 100));

        List.of(failures("old", 103), failures("new", 0), failures("new", 2)).forEach(tally::add);

        assertThat(tally.failures("a")).isEqualTo(5);
    }

    @Test
    void theOldestReportIsForgottenAtTheLimit() {
        var tally = new AnswerTally(failures("old", 0));
        IntStream.range(0, AnswerTally.REPORTS_MAX).forEach(number -> tally.add(failures("new-" + number, 0)));

        List.of(failures("new-0", 1), failures("old", 100)).forEach(tally::add);

        assertThat(tally.failures("a")).isOne();
    }

    private static ClusterReading failures(String gateway, long count) {
        return reading("idle", List.of(director("a", report(gateway, "healthy", count))));
    }

    private static ClusterReading reading(String rollout, List<JsonObject> directors) {
        return new ClusterReading(
                JsonObject.of("name", "main", "cluster_update_status", rollout, "directors", new JsonArray(directors)),
                directors);
    }

    private static JsonObject director(String name, JsonObject... reports) {
        return JsonObject.of(
                "name", name, "state", "healthy", "enabled", true, "gateways", new JsonArray(List.of(reports)));
    }

    private static JsonObject report(String gateway, String health, long failures) {
        var figures = JsonObject.of(
                        "eligible", true, "health", health, "failures", failures, "answers", JsonObject.of())
                .put("messages", 0)
                .put("carriers", 0);
        return JsonObject.of("id", gateway, "name", gateway, "applied", true, "director", figures);
    }
}
