package dev.usher.gateway.data.relay.device;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyslogOriginInserterTest {
    private static final String ORIGIN = "[origin ip=\"192.0.2.1\"]";

    private final SyslogOriginInserter inserter =
            new SyslogOriginInserter(SampleExchanges.address("192.0.2.1"), () -> 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <34>1 2003-10-11T22:14:15Z host su - ID47 - text     | <34>1 2003-10-11T22:14:15Z host su - ID47 ORIGIN text
            <0>1 - - - - - -                                     | <0>1 - - - - - ORIGIN
            <34>1 - host su - - [a@1 b="c"] text                 | <34>1 - host su - - ORIGIN[a@1 b="c"] text
            <34>1 - host su - - [a@1 b="\\"][origin"][originals] | <34>1 - host su - - ORIGIN[a@1 b="\\"][origin"][originals]
            <34>1 - host su - - [a@1][origin ip="10.0.0.1"] text | <34>1 - host su - - [a@1]ORIGIN[origin@0 ip="10.0.0.1"] text
            <34>Oct 11 22:14:15 host su[7]: text                 | <34>Oct 11 22:14:15 host su[7]: ORIGIN text
            <191>Oct  1 22:14:15 su: text                        | <191>Oct  1 22:14:15 su: ORIGIN text
            """)
    void putsTheAddressWhereTheFormatHasAPlaceForIt(String message, String expected) {
        assertThat(withOrigin(message)).isEqualTo(expected.replace("ORIGIN", ORIGIN));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <189> | 12: *Mar  1 00:00:01: %SYS-5-CONFIG_I: text
            <34>  | Oct 11 22:14:15 host no tag
            <34>  | Oct 11 22:14:15 [origin ip="10.0.0.1"]: forged
            <34>  | 1 - [origin ip="10.0.0.1"] - - - forged
            <34>  | 1 - - - - - [origin][origin ip="10.0.0.1"] forged
            <34>  | 1 - - - - - [origin.ip x="10.0.0.1"] forged
            <34>  | 1 too few fields
            ''    | no priority
            ''    | <192>out of range
            """)
    void anyOtherMessageFollowsANewHeader(String priority, String rest) {
        assertThat(withOrigin(priority + rest))
                .matches((priority.isEmpty() ? "<13>" : priority) + "\\w{3} [ 3]1 \\d\\d:\\d\\d:00 "
                        + Pattern.quote("192.0.2.1 usher: " + ORIGIN + " " + rest));
    }

    @Test
    void everyBeginningOfAMessageGetsTheAddress() {
        for (var message : List.of("<34>1 - h a p m [a b=\"\\]\"][origin] x", "<34>Oct 11 22:14:15 host su: x")) {
            for (int length = 0; length <= message.length(); length++) {
                assertThat(withOrigin(message.substring(0, length))).contains("[origin ip=\"192.0.2.1\"");
            }
        }
    }

    private String withOrigin(String message) {
        var in = Unpooled.wrappedBuffer(("before" + message).getBytes(UTF_8));
        var out = Unpooled.buffer();
        int length = inserter.prepare(in, 6, in.readableBytes() - 6);
        inserter.write(in, 6, in.readableBytes() - 6, out);
        assertThat(out.readableBytes()).isEqualTo(length);
        return out.toString(UTF_8);
    }
}
