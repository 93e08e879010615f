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
                "Transfer-Encoding: chunked||2|abJUNK|0||",
                "Content-Length: 2|Content-Length: 3||abc",
                "no colon||"
            })
    void rejectsCutAndMalformedResponses(String rest) {
        assertThatThrownBy(() -> body(rest)).isInstanceOf(IOException.class).hasMessageNotContaining("https");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 2000 OK||", "HTTP/1.1 101 Switching||HTTP/1.1 200 OK||"})
    void rejectsOtherStatuses(String response) {
        assertThatThrownBy(() -> read(response)).hasMessageContaining("not HTTP");
    }

    @Test
    void skipsAFewInterimResponses() throws IOException {
        var interim = "HTTP/1.1 103 Early Hints|Link: a||";

        assertThat(read(interim + "HTTP/1.1 200 OK||abc")).isEqualTo("abc");
        assertThatThrownBy(() -> read(interim.repeat(11))).hasMessageContaining("10 interim");
    }

    @Test
    void limitsHeadAndBody() {
        assertThatThrownBy(() -> body("a: b|".repeat(101) + "|")).hasMessageContaining("100 headers");
        assertThatThrownBy(() -> body("Content-Length: 16777217||")).hasMessageContaining("16MiB");
    }

    private static String body(String rest) throws IOException {
        return read("HTTP/1.1 200 OK|" + rest);
    }

    private static String read(String response) throws IOException {
        var bytes = response.replace("|", "\r\n").getBytes(UTF_8);
        return HttpResponseReader.read(new ByteArrayInputStream(bytes)).body();
    }
}
