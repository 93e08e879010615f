package dev.usher.gateway.data.relay.http.message;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.Unpooled;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ErrorResponseTest {

    @Test
    void everyCauseHasAResponseUnlessTheClientCouldNotReadIt() {
        var withoutResponse = EnumSet.of(
                RejectionCause.TLS_HANDSHAKE_FAILED, RejectionCause.IDLE_TIMEOUT, RejectionCause.SLOW_CLIENT);

        for (var cause : EnumSet.complementOf(withoutResponse)) {
            var out = Unpooled.buffer();
            int bodyBytes = ErrorResponse.of(cause, 7).write(true, true, out);
            var response = out.toString(US_ASCII);
            assertThat(response)
                    .startsWith("HTTP/1.1 " + ErrorResponse.status(cause) + " ")
                    .contains("\r\nContent-Length: " + bodyBytes + "\r\n", "\r\nConnection: close\r\n")
                    .contains("\"code\":\"" + cause.code() + "\"");
        }
        assertThat(withoutResponse).allMatch(cause -> ErrorResponse.status(cause) == 0);
    }

    @Test
    void aTooLargeBodyHasTheCurrentReasonPhrase() {
        var out = Unpooled.buffer();

        ErrorResponse.of(RejectionCause.BODY_TOO_LARGE, 7).write(true, false, out);

        assertThat(out.toString(US_ASCII)).startsWith("HTTP/1.1 413 Content Too Large\r\n");
    }

    /// After any other status OTLP exporters discard their data.
    @ParameterizedTest
    @EnumSource(
            names = {
                "INTERNAL_ERROR",
                "OVERLOADED",
                "NOT_READY",
                "SHUTTING_DOWN",
                "SOURCE_LIMIT",
                "CLUSTER_DISABLED",
                "ROUTE_CHANGED",
                "DIRECTOR_DRAINED",
                "DIRECTOR_RESET",
                "DIRECTOR_TIMEOUT"
            })
    void passingConditionsHaveAStatusThatExportersRetry(RejectionCause cause) {
        assertThat(ErrorResponse.status(cause)).isIn(429, 502, 503, 504);
    }
}
