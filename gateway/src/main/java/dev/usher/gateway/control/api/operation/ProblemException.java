package dev.usher.gateway.control.api.operation;

import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.change.RuleViolation;
import java.util.List;
import java.util.Map;

/// Ends an API request with a problem, from any depth of its handler. It has no stack trace and is not logged.
public final class ProblemException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    public ProblemException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public ProblemException(int status, String code, String detail) {
        this(new Problem(status, code, detail));
    }

    public static ProblemException badQuery(String parameter, String value, String expected) {
        return new ProblemException(400, "bad_query", parameter + ": " + value + " (expected: " + expected + ")");
    }

    public static ProblemException badJson() {
        return new ProblemException(400, "bad_json", "The body is not JSON (expected: an object).");
    }

    public static ProblemException invalidBody(List<RuleViolation> errors) {
        var detail = "Errors in the body: " + errors.size() + ".";
        return new ProblemException(new Problem(422, "invalid_body", detail, errors, Map.of()));
    }

    public Problem problem() {
        return problem;
    }
}
