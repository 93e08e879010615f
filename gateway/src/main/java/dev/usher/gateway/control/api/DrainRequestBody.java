package dev.usher.gateway.control.api;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.api.ApiResponse.BodyError;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.change.RuleViolationCollector;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Parsed body of a drain request: `{"timeout": "60s", "force": false}`, both optional.
///
/// @param timeout how long exchanges in flight may run before they are cut
/// @param force whether to drain even if fewer than a majority of Directors remain
record DrainRequestBody(Duration timeout, boolean force) {

    static final Duration TIMEOUT_MAX = Duration.ofHours(24);

    private static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(60);

    /// A valid body, or the problem to answer with.
    sealed interface ParseResult {

        record Valid(DrainRequestBody body) implements ParseResult {}

        record Invalid(Problem problem) implements ParseResult {}
    }

    static ParseResult parse(@Nullable String contentType, Buffer body) {
        if (body.length() == 0) {
            return new ParseResult.Valid(new DrainRequestBody(TIMEOUT_DEFAULT, false));
        }
        var problem = contentType == null ? null : SizeLimitedBodyReader.contentTypeProblem(contentType);
        if (problem != null) {
            return new ParseResult.Invalid(problem);
        }
        var parsed = ConfigReader.parseJson(body.toString(StandardCharsets.UTF_8), DrainRequestBody::read);
        var violations = new RuleViolationCollector();
        violations.addMistakes(parsed);
        var value = parsed.value();
        if (value != null && violations.hasNoErrors()) {
            return new ParseResult.Valid(value);
        }
        return new ParseResult.Invalid(
                parsed.isJson()
                        ? Problem.invalidBody(
                                violations.errors().stream().map(BodyError::of).toList())
                        : new Problem(400, "bad_json", "The body is not JSON (expected: an object)."));
    }

    private static DrainRequestBody read(ConfigSection section) {
        var timeout = Keys.duration("timeout", "0s", DurationAndSizeFormat.format(TIMEOUT_MAX));
        return Section.of(DrainRequestBody.class, timeout.orElse(TIMEOUT_DEFAULT), Keys.bool("force", false))
                .read(section);
    }
}
