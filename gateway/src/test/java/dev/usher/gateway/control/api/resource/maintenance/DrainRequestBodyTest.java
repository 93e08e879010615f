package dev.usher.gateway.control.api.resource.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainRequestBodyTest {

    @Test
    void timeoutIsOneMinuteByDefault() {
        assertThat(parse("")).isEqualTo(new DrainRequestBody(Duration.ofSeconds(60), false));
        assertThat(parse("{}")).isEqualTo(new DrainRequestBody(Duration.ofSeconds(60), false));
    }

    @Test
    void readsBothFields() {
        assertThat(parse("{\"timeout\": \"2m\", \"force\": true}"))
                .isEqualTo(new DrainRequestBody(Duration.ofMinutes(2), true));
    }

    @Test
    void reportsEveryError() {
        assertThat(errors("{\"timeout\": 60, \"force\": \"maybe\", \"a/b\": 1}"))
                .containsExactly(
                        new RuleViolation(
                                "/timeout",
                                Code.INVALID_VALUE,
                                "timeout: 60 (expected: 0s..1d, with unit ms, s, m, h or d)"),
                        new RuleViolation("/force", Code.INVALID_VALUE, "force: \"maybe\" (expected: true or false)"),
                        new RuleViolation("/a~1b", Code.UNKNOWN_KEY, "a/b: unknown key (expected: timeout, force)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25h", "-1s", "1", "soon", "999999999999999d", ""})
    void rejectsInvalidTimeouts(String timeout) {
        assertThat(errors("{\"timeout\": \"" + timeout + "\"}"))
                .extracting(RuleViolation::pointer)
                .containsExactly("/timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "nonsense", "{\"timeout\" \"1s\"}"})
    void rejectsInvalidJson(String body) {
        assertThat(problem(body).status()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "1", "null", "\"60s\""})
    void rejectsJsonOtherThanObjects(String body) {
        assertThat(problem(body).status()).isEqualTo(400);
    }

    @Test
    void rejectsOtherContentTypes() {
        assertThatThrownBy(() -> DrainRequestBody.parse("text/plain", Buffer.buffer("{}")))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        invalid -> assertThat(invalid.problem().status()).isEqualTo(415));
    }

    private static List<RuleViolation> errors(String body) {
        return problem(body).errors();
    }

    private static ApiResponse.Problem problem(String body) {
        return catchThrowableOfType(ProblemException.class, () -> parse(body)).problem();
    }

    private static DrainRequestBody parse(String body) {
        return DrainRequestBody.parse("application/json", Buffer.buffer(body));
    }
}
