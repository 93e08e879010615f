package dev.usher.gateway.data.relay.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTokenExtractorTest {

    private final HttpHead head = new HttpHead(true);
    private final AccessTokenExtractor credential = new AccessTokenExtractor();

    @ParameterizedTest
    @CsvSource({
        "Authorization: Bearer abc, abc",
        "Authorization: bearer    abc, abc",
        "Authorization: Splunk abc, abc",
        "Authorization: Basic dTpwOnE=, p:q",
        "Authorization: Basic OnA=, p",
        "X-API-Key: abc, abc",
        "Authorization: Token abc, abc",
        "Authorization: ApiKey usher_abc, usher_abc",
        "Authorization: apikey aWQ6a2V5, key",
        "Authorization: ApiKey dXNoZXJfYWJj, usher_abc",
        "Authorization: ApiKey /zr/, /zr/",
        "DD-API-KEY: abc, abc",
        "X-SF-Token: abc, abc",
        "X-SF-Token: Bearer abc, abc",
        "'Sec-WebSocket-Protocol: bearer, abc', abc",
        "'Sec-WebSocket-Protocol: Bearer,abc, graphql', abc",
        "Authorization: Bearer, ''",
        "Authorization: Bearerabc, ''",
        "Authorization: Digest abc, ''",
        "Authorization: Basic ???, ''",
        "Authorization: Basic dXNlcg==, ''",
        "Authorization: Basic dTo=, ''",
        "X-API-Key:, ''",
        "'Sec-WebSocket-Protocol: bearers, abc', ''",
        "'Sec-WebSocket-Protocol: chat, bearer', ''",
        "Cookie: Bearer abc, ''",
    })
    void aTokenIsFoundInEachSupportedField(String field, String token) {
        parse(field);

        assertThat(foundToken()).isEqualTo(token);
    }

    @Test
    void aVendorsCredentialBesideATokenIsForTheDirector() {
        parse("Authorization: Token influx", "DD-API-KEY: datadog", "X-API-Key: key");

        credential.hideFromDirector(head, true, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(foundToken()).isEqualTo("key");
        assertThat(withheldFields()).containsExactly("X-API-Key");
    }

    @Test
    void theUsedTokenIsWithheldInEveryPlace() {
        parse("Authorization: Basic dTprZXk=", "DD-API-KEY: key", "X-API-Key: theirs");

        credential.hideFromDirector(head, true, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(withheldFields()).containsExactly("Authorization", "DD-API-KEY");
    }

    @Test
    void authorizationComesBeforeOtherFields() {
        parse("X-API-Key: key", "Authorization: Bearer bearer");

        assertThat(foundToken()).isEqualTo("bearer");
    }

    @Test
    void anUsherTokenComesBeforeOtherCredentials() {
        parse("Authorization: Basic dTpw", "X-API-Key: usher_key");

        assertThat(foundToken()).isEqualTo("usher_key");
    }

    @Test
    void theUsedTokenIsWithheldAndOtherCredentialsAreNot() {
        parse("Authorization: Basic dTpw", "X-API-Key: usher_key");

        credential.hideFromDirector(head, true, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(withheldFields()).containsExactly("X-API-Key");
    }

    @Test
    void allUsherTokensAreWithheld() {
        parse("Authorization: Bearer usher_a", "X-API-Key: usher_b");

        credential.hideFromDirector(head, true, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(withheldFields()).containsExactly("Authorization", "X-API-Key");
    }

    @Test
    void anUsherTokenIsWithheldEvenWhenNoneIsRequired() {
        parse("Authorization: Basic dTp1c2hlcl94");

        credential.hideFromDirector(head, false, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(withheldFields()).containsExactly("Authorization");
    }

    @Test
    void otherCredentialsAreForwardedWhenNoTokenIsRequired() {
        parse("Authorization: Bearer theirs", "X-API-Key: theirs");

        credential.hideFromDirector(head, false, AccessTokenExtractor.OwnJwts.NONE);

        assertThat(withheldFields()).isEmpty();
    }

    @Test
    void anUnsupportedAuthorizationSchemeDoesNotHideAnApiKey() {
        parse("Authorization: Digest abc", "X-API-Key: key");

        assertThat(foundToken()).isEqualTo("key");
    }

    @Test
    void aTokenIsNotCarriedOverToTheNextRequest() {
        parse("Authorization: Basic dTp1c2hlcl94");

        parse("X-A: b");

        assertThat(foundToken()).isEmpty();
        credential.hideFromDirector(head, true, AccessTokenExtractor.OwnJwts.NONE);
        assertThat(withheldFields()).isEmpty();
    }

    private List<String> withheldFields() {
        return IntStream.range(0, head.fieldCount)
                .filter(i -> head.withheld[i])
                .mapToObj(i -> head.text(head.lineStart[i], head.nameEnd[i]))
                .toList();
    }

    private String foundToken() {
        return new String(credential.bytes(), credential.start(), credential.length(), ISO_8859_1);
    }

    private void parse(String... fields) {
        var text = "GET / HTTP/1.1\r\nHost: a\r\n" + String.join("\r\n", fields) + "\r\n\r\n";
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1)), head, 8192))
                .isPositive();
        credential.find(head, "x-sf-token");
    }
}
