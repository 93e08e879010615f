package dev.usher.gateway.data.relay.http.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerWordsTest {
    @Test
    void wordsBecomeOneShortLineWithoutControlCharacters() {
        assertThat(AnswerWords.clean(" a\r\n\u001b[2Jb" + "x".repeat(500), List.of()))
                .startsWith("a [2Jbx")
                .hasSize(200);
    }

    @Test
    void aSecretIsMaskedInEachFormAlsoWhereItIsCut() {
        var credential = Base64.getEncoder().encodeToString("me:hunter2".getBytes(UTF_8));
        var secrets = AnswerWords.formsOf("Basic " + credential);

        assertThat(AnswerWords.clean("wrong: hunter2", secrets)).isEqualTo("wrong: *******");
        assertThat(AnswerWords.clean("x".repeat(197) + credential, secrets)).endsWith("x***");
    }

    @Test
    void theMessageOfAStatusIsReadAlsoWithoutItsEnd() {
        var status = RpcStatus.protobufStatus(RejectionCause.BAD_REQUEST, "x".repeat(5000), 0);

        assertThat(AnswerWords.ofBody(head("content-type: application/octet-stream"), Arrays.copyOf(status, 100)))
                .startsWith("bad_request: xxx");
        assertThat(AnswerWords.ofBody(
                        head("content-type: application/json"), "{\"code\":3,\"message\":\"too old\"}".getBytes(UTF_8)))
                .isEqualTo("too old");
    }

    @Test
    void aCompressedBodyIsInflatedOnlyInPart() throws IOException {
        var body = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(body)) {
            out.write("no ".repeat(100_000).getBytes(UTF_8));
        }

        assertThat(AnswerWords.ofBody(head("content-encoding: gzip"), body.toByteArray()))
                .startsWith("no no")
                .hasSize(AnswerWords.BODY_BYTES_MAX);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "content-type: application/x-protobuf",
                "content-type: application/json",
                "content-encoding: gzip"
            })
    void anyBodyGivesPrintableText(String field) {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            var body = new byte[random.nextInt(20)];
            random.nextBytes(body);

            assertThat(AnswerWords.clean(AnswerWords.ofBody(head(field), body), List.of()))
                    .doesNotContainPattern("\\p{C}");
        }
    }

    private static HttpHead head(String field) {
        var bytes = ("HTTP/1.1 400 No\r\n" + field + "\r\n\r\n").getBytes(UTF_8);
        var head = new HttpHead(false);
        HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, bytes.length);
        return head;
    }
}
