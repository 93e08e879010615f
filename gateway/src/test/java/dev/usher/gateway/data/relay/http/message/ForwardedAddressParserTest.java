package dev.usher.gateway.data.relay.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForwardedAddressParserTest {

    private static final String PROXY = "10.0.0.1";

    @ParameterizedTest
    @CsvSource({
        "203.0.113.9, 203.0.113.9",
        "'1.1.1.1, 203.0.113.9', 203.0.113.9",
        "'203.0.113.9, 10.0.0.2', 203.0.113.9",
        "'10.0.0.3,10.0.0.2', 10.0.0.3",
        "203.0.113.9:4711, 203.0.113.9",
        "[2001:db8::1]:4711, 2001:db8::1",
        "2001:db8::1, 2001:db8::1",
        "'[2001:db8::1]', 2001:db8::1",
        "::ffff:203.0.113.9, 203.0.113.9",
    })
    void theLastAddressThatIsNoTrustedProxyIsTheClient(String header, String source) {
        assertThat(source("X-Forwarded-For: " + header)).isEqualTo(source);
    }

    @ParameterizedTest
    @CsvSource({"'203.0.113.9,'", "','", "10.0.0.0/8", "203.0.113.9 x", "hidden", "203.0.113.999"})
    void aMalformedListYieldsNoAddress(String header) {
        assertThat(source("X-Forwarded-For: " + header)).isEqualTo("none");
    }

    @Test
    void aProxyThatForwardsNoAddressIsTheClient() {
        assertThat(source("X-A: b")).isEqualTo(PROXY);
        assertThat(source("X-Forwarded-For: 203.0.113.9, unknown")).isEqualTo(PROXY);
    }

    @Test
    void severalFieldsFormOneList() {
        assertThat(source("X-Forwarded-For: 203.0.113.9", "X-A: b", "x-forwarded-for: 10.0.0.2"))
                .isEqualTo("203.0.113.9");
    }

    @Test
    void aTooLongListYieldsNoAddress() {
        assertThat(source("X-Forwarded-For: 203.0.113.9" + ", 10.0.0.2".repeat(31)))
                .isEqualTo("203.0.113.9");
        assertThat(source("X-Forwarded-For: 203.0.113.9" + ", 10.0.0.2".repeat(32)))
                .isEqualTo("none");
        assertThat(source("X-Forwarded-For: 203.0.113.9" + ", 10.0.0.2".repeat(500)))
                .isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "for=203.0.113.9;proto=https, for=10.0.0.2 | 203.0.113.9",
                "proto=https; For=\"[2001:db8::9]:4711\" | 2001:db8::9",
                "for=203.0.113.9;host=\"a,for=198.51.100.5\" | 203.0.113.9",
                "for=203.0.113.9;host=\"a;for=198.51.100.5\" | 203.0.113.9",
                "host=\"a\\\",for=198.51.100.5\";for=203.0.113.9 | 203.0.113.9",
                "for=_hidden | 10.0.0.1",
                "for=203.0.113.9, for=\"unknown\", for=10.0.0.2 | 10.0.0.2",
                "for=203.0.113.9, proto=https | none",
                "for=198.51.100.5;for=203.0.113.9 | none",
                "host=\"a,for=198.51.100.5 | none",
            })
    void forwardedIsParsedAsInRfc7239(String header, String source) {
        assertThat(source(true, "Forwarded: " + header)).isEqualTo(source);
    }

    /// A proxy that writes one of them forwards the other one as its client wrote it.
    @Test
    void onlyTheFieldThatProxiesWriteIsBelieved() {
        var both = new String[] {"Forwarded: for=198.51.100.1", "X-Forwarded-For: 203.0.113.9"};

        assertThat(source(false, both)).isEqualTo("203.0.113.9");
        assertThat(source(true, both)).isEqualTo("198.51.100.1");
        assertThat(source(false, "Forwarded: for=198.51.100.1")).isEqualTo(PROXY);
        assertThat(source(true, "X-Forwarded-For: 203.0.113.9")).isEqualTo(PROXY);
    }

    private static String source(String... fields) {
        return source(false, fields);
    }

    private static String source(boolean usesForwardedHeader, String... fields) {
        var head = new HttpHead(true);
        var text = "GET / HTTP/1.1\r\nHost: a\r\n" + String.join("\r\n", fields) + "\r\n\r\n";
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1)), head, 16384))
                .isPositive();
        var source = ForwardedAddressParser.clientAddress(
                head, usesForwardedHeader, SampleExchanges.address(PROXY), SampleExchanges.sources("10.0.0.0/8"));
        return source == null ? "none" : source.toString();
    }
}
