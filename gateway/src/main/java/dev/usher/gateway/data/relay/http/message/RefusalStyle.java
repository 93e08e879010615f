package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.RejectionCause;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// How a refusal must look so that its sender can read it, and does not drop data because of a temporary cause.
/// *Immutable.*
///
/// @param dropsOn408 whether the sender would drop its data after a 408, and so gets 503 instead. That holds
///     for any request that may carry data, since hardly any sender of telemetry repeats it
/// @param ofTrial whether the request is a trial of a service that has failed, and so gets 503 for any failure
public record RefusalStyle(Format format, boolean dropsOn408, boolean ofTrial) {
    static final RefusalStyle STANDARD = new RefusalStyle(Format.PROBLEM, false, false);

    private static final List<String> OTLP_PATHS =
            List.of("/v1/logs", "/v1/metrics", "/v1/traces", "/v1development/profiles");

    /// The format of an error response's body. It is a problem document, except that OTLP/HTTP requires a
    /// `google.rpc.Status` in the content type of the request.
    enum Format {
        PROBLEM("application/problem+json"),
        OTLP_PROTOBUF("application/x-protobuf"),
        OTLP_JSON("application/json");

        final String contentType;

        Format(String contentType) {
            this.contentType = contentType;
        }
    }

    /// Returns the style of refusal that the sender of `request` needs, judged by its method, path and headers.
    ///
    /// @param request a request's head, which may have been parsed only in part
    public static RefusalStyle of(HttpHead request) {
        if (request.styleOfUnparsed != null) {
            return request.styleOfUnparsed;
        }
        if (request.isGrpc || request.methodIs("GET") || request.methodIs("HEAD")) {
            return STANDARD;
        }
        boolean otlp = lowerCaseValue(request, "user-agent").contains("otlp")
                || OTLP_PATHS.stream().anyMatch(request.path()::endsWith);
        return new RefusalStyle(otlp ? otlpFormat(request) : Format.PROBLEM, true, false);
    }

    private static Format otlpFormat(HttpHead request) {
        if (lowerCaseValue(request, "accept").contains(Format.PROBLEM.contentType)) {
            return Format.PROBLEM;
        }
        var type = lowerCaseValue(request, "content-type").split(";", 2)[0].strip();
        return Arrays.stream(Format.values())
                .filter(format -> format.contentType.equals(type))
                .findAny()
                .orElse(Format.PROBLEM);
    }

    private static String lowerCaseValue(HttpHead request, String name) {
        int i = request.indexOf(name, 0);
        return i < 0 ? "" : request.value(i).toLowerCase(Locale.ROOT);
    }

    public RefusalStyle forTrial() {
        return new RefusalStyle(format, dropsOn408, true);
    }

    /// The status that this sender gets for `cause`.
    public int status(RejectionCause cause) {
        int usual = ErrorResponse.status(cause);
        return usual == 408 && dropsOn408 || (usual == 502 || usual == 504) && ofTrial ? 503 : usual;
    }
}
