package dev.usher.foundation.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextDecoderTest {
    private static final String ROW = "10.0.0.1,Zürich\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void followsTheByteOrderMarkAndDropsIt(String encoding) {
        assertThat(TextDecoder.decode(("\uFEFF" + ROW).getBytes(Charset.forName(encoding))))
                .isEqualTo(ROW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", ROW})
    void textWithoutAMarkIsUtf8(String text) {
        assertThat(TextDecoder.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
    }

    @Test
    void letterOfWindows1252IsReplacedAndKeepsTheDelimiterAfterIt() {
        var bytes = "Café,10.0.0.1\nGrüße;Ã\nx".getBytes(Charset.forName("windows-1252"));

        assertThat(TextDecoder.decode(bytes)).isEqualTo("Caf\uFFFD,10.0.0.1\nGr\uFFFD\uFFFDe;\uFFFD\nx");
    }
}
