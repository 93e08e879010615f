package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static dev.usher.gateway.data.relay.exportsplit.TraceSplitTest.json;
import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.gateway.testkit.traces.ExportBodies;
import io.netty.buffer.Unpooled;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExportResponsesTest {

    @ParameterizedTest
    @EnumSource(ExportFormat.class)
    void theOrdinaryAnswersNeedNoParsingAndTheShortestRejectionDoes(ExportFormat format) {
        boolean json = format == ExportFormat.JSON;
        var ordinary = json ? List.of("", "{}", "{\"partialSuccess\":{}}") : List.of("", "\n\0");
        var shortest = json ? "{\"partialSuccess\":{\"rejectedSpans\":1}}" : "\n\2\b\1";

        for (boolean gzip : List.of(false, true)) {
            assertThat(ordinary).noneMatch(answer -> mayReject(format, answer, gzip));
            assertThat(mayReject(format, shortest, gzip)).isTrue();
            assertThat(mayReject(format, shortest + " ".repeat(256 - shortest.length()), gzip))
                    .isTrue();
        }
    }

    private static boolean mayReject(ExportFormat format, String answer, boolean gzip) {
        var message = gzip ? ExportBodies.gzip(answer.getBytes(UTF_8)) : answer.getBytes(UTF_8);
        var body = format == ExportFormat.GRPC ? ExportBodies.grpc(message, gzip) : message;
        return ExportResponses.mayReject(format, body, body.length);
    }

    @ParameterizedTest
    @EnumSource
    void partialSuccessesAndRefusalsAddUp(ExportFormat format) {
        var responses = new ExportResponses(format);

        add(responses, SenderCompression.NONE.body(format, answer(format, 3, "too \"old\"")));
        add(responses, SenderCompression.GZIP.body(format, answer(format, 4, "zu groß")));
        add(responses, SenderCompression.NONE.body(format, answer(format, 1, "too \"old\"")));
        add(responses, SenderCompression.NONE.body(format, answer(format, -5, "")));
        responses.addRejected(10, "status 400");

        assertThat(responses.rejectedSpans()).isEqualTo(18);
        assertThat(responses.body())
                .isEqualTo(SenderCompression.NONE.body(format, answer(format, 18, "too \"old\"; zu groß; status 400")));
    }

    @ParameterizedTest
    @EnumSource
    void theCountOfAnOverlongAnswerIsRead(ExportFormat format) {
        var responses = new ExportResponses(format);
        var overlong = answer(format, 3, "x".repeat(2 * ExportResponses.ANSWER_BYTES_MAX));

        add(responses, SenderCompression.NONE.body(format, overlong));
        add(responses, SenderCompression.GZIP.body(format, overlong));

        assertThat(responses.rejectedSpans()).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource
    void emptyAndUnreadableAnswersAreFullSuccesses(ExportFormat format) {
        var responses = new ExportResponses(format);

        add(responses, new byte[0]);
        add(responses, SenderCompression.NONE.body(format, answer(format, 0, "")));
        add(responses, json("<html>accepted</html>"));
        add(responses, json("{'partialSuccess':{'rejectedSpans':'many'}}"));
        add(responses, SenderCompression.GZIP.body(format, new byte[1 << 20]));

        assertThat(responses.body()).isEqualTo(format == JSON ? json("{}") : new byte[format == GRPC ? 5 : 0]);
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedAnswerNeverThrows(ExportFormat format) {
        var whole = SenderCompression.NONE.body(format, answer(format, 300, "dropped"));
        forAll(300, random -> {
            var responses = new ExportResponses(format);
            var damaged = Arrays.copyOf(whole, whole.length - random.nextInt(3));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();

            add(responses, damaged);

            assertThat(responses.rejectedSpans()).isNotNegative();
        });
    }

    @Test
    void jsonMayHaveNumbersNullsUnknownKeysAndProtobufsSpelling() {
        var responses = new ExportResponses(JSON);

        add(
                responses,
                json("{'a':{'rejectedSpans':9},'partial_success':{'b':[1],'rejected_spans':2,'errorMessage':null}}"));
        add(responses, json("{'partialSuccess':null}"));
        add(responses, json("{'partialSuccess':{'error_message':'a warning'}}"));

        assertThat(responses.body()).isEqualTo(answer(JSON, 2, "a warning"));
    }

    @Test
    void theSumAndTheMessageAreBounded() throws InvalidProtocolBufferException {
        var responses = new ExportResponses(PROTOBUF);

        for (int i = 0; i < 100; i++) {
            responses.addRejected(Long.MAX_VALUE / 3, i + "😀".repeat(200));
        }

        var sum = ExportTraceServiceResponse.parseFrom(responses.body()).getPartialSuccess();
        assertThat(sum.getRejectedSpans()).isEqualTo(Long.MAX_VALUE);
        assertThat(sum.getErrorMessage())
                .hasSizeBetween(1023, 1024)
                .startsWith("0")
                .endsWith("😀");
    }

    private static void add(ExportResponses responses, byte[] answer) {
        var buffer = Unpooled.buffer().writeByte(0).writeBytes(answer).skipBytes(1);
        responses.addSuccess(buffer);
        assertThat(buffer.readableBytes()).isEqualTo(answer.length);
        assertThat(buffer.release()).isTrue();
    }

    private static byte[] answer(ExportFormat format, long rejectedSpans, String message) {
        var response = ExportTraceServiceResponse.newBuilder()
                .setPartialSuccess(ExportTracePartialSuccess.newBuilder()
                        .setRejectedSpans(rejectedSpans)
                        .setErrorMessage(message))
                .build();
        return format == JSON ? ExportBodies.json(response) : response.toByteArray();
    }
}
