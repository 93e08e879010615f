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

    /// Some senders repeat a request only after 503.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"DIRECTOR_RESET", "DIRECTOR_TIMEOUT", "DIRECTOR_WITHOUT_HTTP2", "HEADER_TIMEOUT"})
    void whateverIsRefusedForTheMomentGets503AndATimeToWait(RejectionCause cause) {
        if (RpcStatus.mayRetry(cause) && ErrorResponse.status(cause) != 0) {
            var response = ErrorResponse.of(cause, 7);
            assertThat(response.status()).isEqualTo(503);
            assertThat(response.fields()).containsKey("Retry-After");
        } else {
            assertThat(ErrorResponse.status(cause)).isNotIn(429, 502, 503, 504);
        }
    }
}
