package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastedFileTest {
    private static final String FILE = """
            version: 1
            listeners:
              - name: in # “a comment”\u00A0– anything goes
                address: 127.0.0.1:1
                target: {cluster: main}
            clusters:
              - name: main
                directors: [127.0.0.1:2]
            """;

    private final Path file;

    PastedFileTest(@TempDir Path folder) {
        file = folder.resolve("gateway.yaml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "version: 1 | version:\u00A01 | 1 | U+00A0 no-break space",
                "version: 1 | ```yaml | 1 | without the lines of ```",
                "version: 1 | version：1 | 1 | U+FF1A",
                "listeners: | listeners: \u202F | 2 | U+202F",
                "- name: in | – name: in | 3 | U+2013",
                "'    address' | '\u00A0 \u00A0 address' | 4 | U+00A0",
                "address | add\u00ADress | 4 | U+00AD",
                "address | \u0430ddress | 4 | U+0430 cyrillic",
                "127.0.0.1:1 | “127.0.0.1:1” | 4 | U+201C",
                "127.0.0.1:1 | \"127.0.\u200B0.1:1\" | 4 | U+200B",
                "cluster: main | cluster:\u3000main | 5 | U+3000",
                "clusters: | \uFEFFclusters: | 6 | U+FEFF",
                "name: main | name: m\u001Bain | 7 | U+001B"
            })
    void theCharacterAndItsLineAreNamed(String plain, String pasted, int line, String name) throws IOException {
        Files.writeString(file, FILE.replace(plain, pasted));

        assertThatThrownBy(() -> GatewayConfiguration.load(file))
                .satisfies(problem -> assertThat(
                                String.valueOf(problem.getMessage()).lines())
                        .anyMatch(each -> each.contains("yaml:" + line + ":") && each.contains(name)));
    }

    @Test
    void aByteOfAnotherEncodingIsRefused() throws IOException {
        Files.writeString(file, "version: 1\nlisteners:\u00A0[]", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> GatewayConfiguration.load(file)).hasMessageContainingAll(file.toString(), "not UTF-8");
    }

    @Test
    void aValidFileStaysValidAndWarnsOfTypographicQuotes() throws IOException {
        assertThat(GatewayConfiguration.load(Files.writeString(file, FILE)).warnings())
                .isEmpty();
        assertThat(GatewayConfiguration.load(Files.writeString(file, FILE + "gateway: {data_dir: “data”}"))
                        .warnings())
                .singleElement()
                .asString()
                .contains(":9:21: U+201C");
        assertThat(GatewayConfiguration.load(Files.writeString(file, FILE + "gateway: {data_dir: ｄata}"))
                        .warnings())
                .hasSize(1);
    }
}
