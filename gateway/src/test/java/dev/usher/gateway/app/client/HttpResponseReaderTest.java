package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpResponseReaderTest {

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 3||abcdef", "Transfer-Encoding: chunked||2;x|ab|1|c|0||", "|abc"})
    void readsEachFramingOfABody(String rest) throws IOException {
        assertThat(body(rest)).isEqualTo("abc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 4||abc",
                "Content-Length: 99999999999||",
                "Transfer-Encoding: chunked||2|ab|",
                "no colon||"
            })
    void rejectsCutAndMalformedResponses(String rest) {
        assertThatThrownBy(() -> body(rest)).isInstanceOf(IOException.class);
    }

    @Test
    void limitsHeadAndBody() {
        assertThatThrownBy(() -> body("a: b|".repeat(101) + "|")).hasMessageContaining("100 headers");
        assertThatThrownBy(() -> body("Content-Length: 16777217||")).hasMessageContaining("16MiB");
    }

    private static String body(String rest) throws IOException {
        return HttpResponseReader.read(new ByteArrayInputStream(
                        ("HTTP/1.1 200 OK|" + rest).replace("|", "\r\n").getBytes(UTF_8)))
                .body();
    }
}
