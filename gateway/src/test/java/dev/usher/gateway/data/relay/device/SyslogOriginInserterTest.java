package dev.usher.gateway.data.relay.device;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SampleExchanges;
import io.netty.buffer.Unpooled;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
            <34>  | Oct 11 22:14:15 [origin ip="10.0.0.1"]: forged
            <34>  | 1 - [origin ip="10.0.0.1"] - - - forged
            <34>  | 1 - - - - - [origin][origin ip="10.0.0.1"] forged
            <34>  | 1 - - - - - [origin.ip x="10.0.0.1"] forged
            ''    | no priority [origin ip="10.0.0.1"]
            <34>  | a=b originIp=10.0.0.1
            """)
    void aMessageThatClaimsAnOriginFollowsANewHeader(String priority, String rest) {
        assertThat(withOrigin(priority + rest))
                .matches((priority.isEmpty() ? "<13>" : priority) + "\\w{3} [ 3]1 \\d\\d:\\d\\d:00 "
                        + Pattern.quote("192.0.2.1 usher: " + ORIGIN + " " + rest));
    }

    /// What is added stands in `«»`.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<38>2026-10-11T22:14:15.003+00:00 web-1 sshd[42]: «ORIGIN »text",
                "<38>Oct 11 22:14:15 host app: «ORIGIN »got {\"a\":1} from a,b,c,d,e",
                "<38>Oct 11 22:14:15 host app: «ORIGIN »[origin ip=\"10.0.0.1\"] forged",
                "<166>Oct 11 2026 22:14:15 fw-1 : %ASA-6-302013: a=b c=d« ORIGIN»",
                "<189>12: *Mar  1 00:00:01: %SYS-5-CONFIG_I: text« ORIGIN»\r\n",
                "<34>Oct 11 22:14:15 host no tag« ORIGIN»",
                "<34>1 too few fields« ORIGIN»",
                "no priority [original]« ORIGIN»",
                "<192>out of range« ORIGIN»",
                "<189>date=2026-10-11 time=22:14:15 devname=\"a b\"« originIp=192.0.2.1»",
                "<13>Oct 11 22:14:15 host CEF:0|a|b|1|2|Alert: scan|5|msg=a b« originIp=192.0.2.1»",
                "<13>Oct 11 22:14:15 host CEF: 0|a|b\\|c|1|2|scan|5|«originIp=192.0.2.1»",
                "<13>Oct 11 22:14:15 host app: CEF:0|a|b|1|2|scan|5",
                "<13>LEEF:1.0|a|b|1|2|a=b\tc=d«\toriginIp=192.0.2.1»",
                "<13>LEEF:2.0|a|b|1|2|0x5E|a=b^c=d«^originIp=192.0.2.1»",
                "<13>LEEF:2.0|a|b|1|2|x0A|a=b",
                "<13>LEEF:1.0|a|b|1|2|a=b c=d",
                "<13>Oct 11 22:14:15 host app: @cee: {\"a\":{}«,\"originIp\":\"192.0.2.1\"»}",
                "{\"text\":\"%SYS-5-X: CEF:0|a|b|1|2|scan|5|\"«,\"originIp\":\"192.0.2.1\"»}",
                "<13>Oct 11 22:14:15 host app: {}",
                "<13>Oct 11 22:14:15 host app: [{\"a\":1}]",
                "<13>Oct 11 22:14:15 host app: <Event id=\"1\"/>",
                "<14>Oct 11 22:14:15 pa-1 1,2026/10/11 22:14:15,0123,SYSTEM,general,0",
                "<14>Oct 11 22:14:15 fw-1 filterlog[7]: 5,,,1000,em0,match,block",
                "<14>Oct 11 22:14:15 host",
            })
    void changesNoFieldOfOtherFormats(String marked) {
        var message = marked.replaceAll("«.*»", "");

        assertThat(withOrigin(message)).isEqualTo(marked.replaceAll("[«»]", "").replace("ORIGIN", ORIGIN));
        assertEveryBeginningIsKept(message);
    }

    @Test
    void everyBeginningOfAMessageIsKept() {
        assertEveryBeginningIsKept("<34>1 - h a p m [a b=\"\\]\"][origin] x");
        assertEveryBeginningIsKept("<34>Oct 11 22:14:15 host su: x");
    }

    private void assertEveryBeginningIsKept(String message) {
        assertThat(withOrigin("")).isEmpty();
        for (int length = 1; length <= message.length(); length++) {
            var beginning = message.substring(0, length);
            assertThat(withOrigin(beginning).toCharArray()).containsSubsequence(beginning.toCharArray());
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
