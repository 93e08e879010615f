package dev.usher.gateway.data.relay.http.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GrpcFieldsTest {

    /// What another attempt with the same request cannot change.
    private static final Set<RejectionCause> PERMANENT = EnumSet.of(
            RejectionCause.BAD_REQUEST,
            RejectionCause.PLAIN_HTTP_ON_TLS,
            RejectionCause.UNSUPPORTED_CODING,
            RejectionCause.TOKEN_MISSING,
            RejectionCause.TOKEN_UNKNOWN,
            RejectionCause.TOKEN_EXPIRED,
            RejectionCause.TOKEN_REVOKED,
            RejectionCause.TOKEN_AMBIGUOUS,
            RejectionCause.TOKEN_SCOPE,
            RejectionCause.JWT_TOO_LARGE,
            RejectionCause.JWT_MALFORMED,
            RejectionCause.JWT_ALGORITHM,
            RejectionCause.JWT_ISSUER,
            RejectionCause.JWT_KEY_UNKNOWN,
            RejectionCause.JWT_SIGNATURE,
            RejectionCause.JWT_AUDIENCE,
            RejectionCause.JWT_NOT_YET_VALID,
            RejectionCause.JWT_SUBJECT,
            RejectionCause.JWT_CLAIM,
            RejectionCause.ACL_DENIED,
            RejectionCause.NO_ROUTE,
            RejectionCause.BODY_TOO_LARGE,
            RejectionCause.EXPORT_MALFORMED,
            RejectionCause.EXPORT_TOO_LARGE,
            RejectionCause.EXPORT_UNSUPPORTED,
            RejectionCause.HEADER_TOO_LARGE);

    private static Map<String, String> trailer(RejectionCause cause, int randomNumber) {
        var text = new String(
                GrpcFields.trailer(cause, ErrorResponse.detail(cause), randomNumber), StandardCharsets.US_ASCII);
        return Arrays.stream(text.split("\r\n", -1))
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    @ParameterizedTest
    @EnumSource
    void exportersRepeatWhatMaySucceedLater(RejectionCause cause) {
        var trailer = trailer(cause, 0);
        boolean repeated = trailer.containsKey("grpc-status-details-bin") && "14".equals(trailer.get("grpc-status"));

        assertThat(repeated).isEqualTo(!PERMANENT.contains(cause));
        assertThat(trailer.get("grpc-message")).startsWith(cause.code() + ": ").matches("[ -$&-~]+");
    }

    @Test
    void theDetailsSayWhenToTryAgain() throws InvalidProtocolBufferException {
        var trailer = trailer(RejectionCause.RATE_LIMITED, 2);
        var details = UnknownFieldSet.parseFrom(
                Base64.getDecoder().decode(Objects.requireNonNull(trailer.get("grpc-status-details-bin"))));

        assertThat(details.getField(1).getVarintList()).containsExactly(14L);
        assertThat(details.getField(2).getLengthDelimitedList().getFirst().toStringUtf8())
                .isEqualTo(trailer.get("grpc-message"));
        var retryInfo =
                Any.parseFrom(details.getField(3).getLengthDelimitedList().getFirst());
        assertThat(retryInfo.getTypeUrl()).isEqualTo("type.googleapis.com/google.rpc.RetryInfo");
        var delay = UnknownFieldSet.parseFrom(retryInfo.getValue())
                .getField(1)
                .getLengthDelimitedList()
                .getFirst();
        assertThat(Duration.parseFrom(delay).getSeconds()).isEqualTo(3);
    }
}
