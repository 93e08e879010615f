package dev.usher.gateway.data.relay.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownHeaderTest {

    @ParameterizedTest
    @CsvSource({
        "Host, HOST",
        "CONTENT-LENGTH, CONTENT_LENGTH",
        "content_length, CONTENT_LENGTH",
        "Transfer-Encoding, TRANSFER_ENCODING",
        "X-Forwarded-For, X_FORWARDED_FOR",
        "X-Forwarded-Fort, OTHER",
        "X-Forwarded-Fo, OTHER",
        "X-Usher-, X_USHER",
        "x_usher_anything-of-any-length-at-all, X_USHER",
        "X-Usher, OTHER",
        "TE, TE",
        "T, OTHER",
    })
    void namesMatchInAnyCaseAndWithUnderscores(String name, KnownHeader field) {
        assertThat(of(name)).isEqualTo(field);
    }

    @Test
    void eachHeaderIsFoundByItsName() {
        for (var field : KnownHeader.values()) {
            if (field != KnownHeader.OTHER) {
                assertThat(of(field.name().replace('_', '-')))
                        .isEqualTo(field == KnownHeader.X_USHER ? KnownHeader.OTHER : field);
            }
        }
    }

    @Test
    void theNameMayStartAnywhereInTheArray() {
        var bytes = "....Host: a".getBytes(ISO_8859_1);

        assertThat(KnownHeader.of(bytes, 4, 8)).isEqualTo(KnownHeader.HOST);
    }

    private static KnownHeader of(String name) {
        var bytes = name.getBytes(ISO_8859_1);
        return KnownHeader.of(bytes, 0, bytes.length);
    }
}
