package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.ApiResponse.BodyError;
import dev.usher.gateway.control.api.DrainRequestBody.ParseResult.Invalid;
import dev.usher.gateway.control.api.DrainRequestBody.ParseResult.Valid;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainRequestBodyTest {

    @Test
    void timeoutIsOneMinuteByDefault() {
        assertThat(parse("")).isEqualTo(new Valid(new DrainRequestBody(Duration.ofSeconds(60), false)));
        assertThat(parse("{}")).isEqualTo(new Valid(new DrainRequestBody(Duration.ofSeconds(60), false)));
    }

    @Test
    void readsBothFields() {
        assertThat(parse("{\"timeout\": \"2m\", \"force\": true}"))
                .isEqualTo(new Valid(new DrainRequestBody(Duration.ofMinutes(2), true)));
    }

    @Test
    void reportsEveryError() {
        assertThat(errors("{\"timeout\": 60, \"force\": \"maybe\", \"a/b\": 1}"))
                .containsExactly(
                        new BodyError(
                                "/timeout",
                                "invalid_value",
                                "timeout: 60 (expected: 0s..1d, with unit ms, s, m, h or d)"),
                        new BodyError("/force", "invalid_value", "force: \"maybe\" (expected: true or false)"),
                        new BodyError("/a~1b", "unknown_key", "a/b: unknown key (expected: timeout, force)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25h", "-1s", "1", "soon", "999999999999999d", ""})
    void rejectsInvalidTimeouts(String timeout) {
        assertThat(errors("{\"timeout\": \"" + timeout + "\"}"))
                .extracting(BodyError::pointer)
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
        var result = DrainRequestBody.parse("text/plain", Buffer.buffer("{}"));

        assertThat(result)
                .isInstanceOfSatisfying(
                        Invalid.class,
                        invalid -> assertThat(invalid.problem().status()).isEqualTo(415));
    }

    private static List<BodyError> errors(String body) {
        return problem(body).errors();
    }

    private static ApiResponse.Problem problem(String body) {
        return switch (parse(body)) {
            case Invalid(var problem) -> problem;
            case Valid(var valid) -> throw new AssertionError(valid);
        };
    }

    private static DrainRequestBody.ParseResult parse(String body) {
        return DrainRequestBody.parse("application/json", Buffer.buffer(body));
    }
}
