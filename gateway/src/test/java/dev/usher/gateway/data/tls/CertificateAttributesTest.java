package dev.usher.gateway.data.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.CertificateField;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateAttributesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CN=fw,OU=net,O=Shop    | net
            CN=fw+OU=net           | net
            CN=fw,OU=a\\,b         | a,b
            CN=fw                  |
            CN=fw\\,OU\\=pay       |
            CN=fw,OU=net,OU=pay    |
            CN=fw,OU=net+OU=pay    |
            CN=fw,OU=net\\0D\\0Ax  |
            CN=fw,OU=\\ net        |
            CN=fw,OU=#04036e6574   |
            CN=fw,OU=              |
            not a subject          |
            """)
    void onlyASingleValidValueIsAnAttribute(String subject, @Nullable String value) {
        var attributes = CertificateAttributes.of(subject, Map.of("tenant", CertificateField.OU));

        assertThat(attributes.get("tenant")).isEqualTo(value);
    }
}
