package dev.usher.gateway.core.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables of this test, `~` ends a line and `→` is a tab.
class SourceTableRuleTest {

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            IP,Subnet~10.1.2.3,10.1.0.0/16 => line 2: column 2 (Subnet) has a further
            Hostname,IP Address,Subnet~fw-1,10.1.2.3,10.1.2.0/24 => line 2: column 3 (Subnet) has a further
            Network,Mask,Gateway~10.1.0.0,255.255.0.0,10.1.0.1 => line 2: column 3 (Gateway) has a further
            Network,Except~10.1.0.0/16,10.1.66.0/24 => line 2: column 2 (Except) has a further
            ip,note~10.0.0.1,secret was 10.0.0.2 => line 2: column 2 (note) has a further
            ip,note~10.0.0.1,gw:2001:db8::1 => line 2: column 2 (note) has a further
            ipv4;ipv6~10.0.0.1;~;2001:db8::1 => line 3: column 2 (ipv6) has a further
            Erlaubt;Gesperrt~10.1.0.0/16;203.0.113.0/24 => line 2: column 2 (Gesperrt) has a further
            許可,拒否~10.1.0.0/16,~,203.0.113.0/24 => line 3: column 2 (拒否) has a further
            10.1.2.3,10.1.2.0/24~10.1.3.3,10.1.3.0/24 => line 1: column 2 has a further
            `# allow,deny~10.1.0.0/16,10.2.0.0/16` => line 2: column 2 has a further
            Host Subnet~10.1.2.3 10.1.2.0/24 => line 2: column 2 has a further
            network,prefix~10.1.0.0,24.0 => line 2: column 2 (prefix) does not give
            network;prefix~10.1.0.0;24,0 => line 2: column 2 (prefix) does not give
            network,cidr~10.1.0.0,#N/A => line 2: column 2 (cidr) does not give
            network,prefix~10.1.0.0/24,16 => line 2: column 2 (prefix) does not give
            Netz;Präfix~10.1.0.128;25.0 => line 2: 10.1.0.128 and 25.0 in column 2 (Präfix)
            Önek;Ağ~24;10.1.0.0 => line 2: 10.1.0.0 and 24 in column 1 (Önek)
            ip,hosts~10.1.0.0,256 => line 2: 10.1.0.0 and 256 in column 2 (hosts)
            start,count~10.1.0.64,64 => line 2: 10.1.0.64 and 64 in column 2 (count)
            ripencc|DE|ipv4|127.1.0.0|1024|20100712|allocated => line 1: 127.1.0.0 and 1024 in column 5
            10.1.0.64 64 => line 1: 10.1.0.64 and 64 in column 2
            127.1.0.0/16 1;~127.2.0.0/24 0; => line 2: column 2 has 0, and the opposite
            10.1.0.0/16 1;~10.1.66.0/24 0; => line 2: column 2 has 0, and the opposite
            TRUE→10.0.0.1~FALSE→10.0.0.2 => line 2: column 1 has false, and the opposite
            10.1.66.0/24 hayır;~10.1.0.0/16 evet; => line 1: 10.1.66.0/24 overlaps 10.1.0.0/16
            """)
    void anAmbiguousTableIsRefusedWithItsLine(String text, String message) {
        assertThatThrownBy(() -> read(text, true))
                .hasMessageStartingWith(message)
                .hasMessageContaining("(expected: ")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Allow,Deny~10.1.0.0/16,203.0.113.0/24",
                "Deny;Allow~10.1.1.0/24;10.1.0.0/22~10.2.0.0/24;",
                "Allowed,Blocked~10.1.0.0/23,10.1.0.0/24",
                "Allow  Deny~10.1.0.0/16  203.0.113.0/24",
                "Allow,Deny list~::/0,10.0.0.0/8~2001:db8::/126,2001:db8::1-ffff::"
            })
    void aColumnOfDenialsBesideAnotherIsRefusedInEitherList(String text) {
        assertThatThrownBy(() -> read(text, true))
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining("which an allow-list does not admit");
        assertThatThrownBy(() -> read(text, false)).hasMessageStartingWith("line 2: ");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            `# offices~10.0.0.1~10.1.0.0/16 # lab` => ``
            10.0.0.1, 10.0.0.9, 10.1.0.0/16 => ``
            `#10.0.0.9~10.0.0.1 // was 10.0.0.2` => comments with addresses or cells left out: lines 1, 2
            `IP~"10.0.0.1 # was 10.0.0.2"` => 1 source from column 1 (IP) | comments with addresses or cells left out: line 2
            IP-Adresse;Aktiv~10.0.0.1;ja~10.0.0.2;nein => 2 sources from column 1 (IP-Adresse) | left out: column 2 (Aktiv)
            Offices~~site,start,end~Rome,10.0.0.1,10.0.0.9~site,start,end => 1 source from column 2 (start) with column 3 (end) | left out: column 1 (site) | titles and repeated headers left out: lines 1, 5
            ip,site~10.0.0.1 old,Rome => 1 source from column 1 (ip) | left out: the other text in column 1 (ip), column 2 (site)
            ip,site~"10.0.0.1, 10.2.0.0/16", => 2 sources from column 1 (ip)
            cidr,mask~10.1.0.0/24,255.255.255.0 => 1 source from column 1 (cidr) | left out: column 2 (mask)
            ip,port~10.0.0.1,514 => 1 source from column 1 (ip) | left out: column 2 (port)
            ip,note~10.1.0.0,7 => 1 source from column 1 (ip) | left out: column 2 (note)
            network,is_proxy~10.1.0.0/24,0~10.2.0.0/24,1 => 2 sources from column 1 (network) | left out: column 2 (is_proxy)
            10.1.0.0/24 1;~10.2.0.0/24 1; => 2 sources from column 1 | left out: column 2
            10.0.0.0/8,NO,~10.1.0.0/16,DE,~10.2.0.0/16,FR, => 3 sources from column 1 | left out: column 2
            10.1.0.0,255.255.0.0~10.2.0.1 => 1 source from column 1 with column 2, 1 source from column 1
            """)
    void whatIsLeftOutOfAClearTableIsNamed(String text, String notes) {
        var reading = read(text, true);

        assertThat(String.join(" | ", reading.notes().notes())).isEqualTo(notes);
        assertThat(reading.notes().warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            Ticket,IP~#4711,203.0.113.9~4712,10.0.0.1 => line 2: left out as a comment
            Bilet;Adres~a;10.0.0.1~"#YOK";203.0.113.9 => line 3: left out as a comment
            IP→Site~10.0.0.1→Rome~//203.0.113.9→Oslo => line 3: left out as a comment
            ::1~::ffff:0:0/96 => line 2: ::ffff:0:0/96 means all of IPv4
            ::ffff:0.0.0.0-::ffff:255.255.255.255 => line 1: ::ffff:0.0.0.0-::ffff:255.255.255.255 means all of IPv4
            ::ffff:a00:0/104 => line 1: ::ffff:a00:0/104 means the 16777216 IPv4 addresses from 10.0.0.0
            network,mask~0.0.0.0,0.0.0.0 => line 2: 0.0.0.0 with an empty mask means all of IPv4
            10.0.0.1-110.0.0.9 => line 1: 10.0.0.1-110.0.0.9 means the 1677721609 IPv4 addresses
            """)
    void whatMayNotMeanWhatItSeemsToGetsAWarning(String text, String warning) {
        var reading = read(text, false);

        assertThat(reading.notes().warnings()).singleElement().asString().startsWith(warning);
        assertThat(texts(reading)).doesNotContain("203.0.113.9");
    }

    @Test
    void whatIsPlainlyWideGetsNoWarning() {
        var reading = read("0.0.0.0/0~::/0~::/8~224.0.0.0-239.255.255.255~::ffff:10.0.0.1", false);

        assertThat(reading.notes().warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            UTF-8 => ^sep=;~Standort;IP-Adresse;Auslastung~Köln;10.1.0.0/24;0,5~"Ulm; Süd";10.2.0.1;12,25 => IP-Adresse
            windows-1252 => Anteil;Netz;Ort~1;10.1.0.0/24;Köln~0,5;10.2.0.1;Ulm, Süd => Netz
            UTF-8 => ^Part;Réseau;Lieu~0,5;10.1.0.0/24;Orléans~1 234,5;10.2.0.1;"L'Haÿ"~;; => Réseau
            UTF-16LE => ^Lieu→Adresse IP→Coût~Orléans→10.1.0.0/24→3,50 €~Sète→10.2.0.1→ => Adresse IP
            UTF-8 => ^"Şube";"İP ADRESİ";"Oran"~"İzmir";"10.1.0.0/24";"%12,5"~"Iğdır";"10.2.0.1";"%3" => İP ADRESİ
            windows-1254 => Şube;IP Adresi;Tarih~İzmir;10.1.0.0/24;01.02.2026~Iğdır;10.2.0.1;31.12.2026 => IP Adresi
            UTF-16BE => ^拠点→IPアドレス→備考~東京→10.1.0.0/24→本社、３階~大阪→　10.2.0.1　→ => IPアドレス
            Shift_JIS => 拠点,IP,備考~東京,10.1.0.0/24,本社~大阪,10.2.0.1,支社 => IP
            UTF-8 => Филиал|Сеть|Доля~Омск|="10.1.0.0/24"|0,5~Тверь|'10.2.0.1|1 => Сеть
            UTF-8 => ^الموقع,العنوان,ملاحظة~دبي,10.1.0.0/24,"أ~ب"~عمان,10.2.0.1, => العنوان
            """)
    void spreadsheetsOfAnyLanguageGiveTheSameList(String charset, String text, String heading) throws IOException {
        var saved = text.replace("^", "\uFEFF").replace("~", "\r\n").replace('→', '\t');
        var in = TextDecoder.decode(new ByteArrayInputStream(saved.getBytes(Charset.forName(charset))));

        var reading = SourceListReader.read(in, 10, true);

        assertThat(texts(reading)).isEqualTo("10.1.0.0/24 10.2.0.1");
        assertThat(reading.notes().notes())
                .satisfiesExactly(
                        read -> assertThat(read).isEqualTo("2 sources from column 2 (" + heading + ")"),
                        leftOut -> assertThat(leftOut).contains("column 1", "column 3"));
    }

    @Test
    void theMessagesOfALongAndWideTableAreFewAndShort() {
        var notes = SourceListReader.read(longAndWideTable("x"), 2_000, true).notes();

        assertThat(notes.warnings())
                .hasSize(TableWarnings.PROBLEMS_MAX + 1)
                .allSatisfy(warning -> assertThat(warning).hasSizeLessThan(400))
                .anySatisfy(warning -> assertThat(warning).endsWith("and 1989 more"));
        assertThat(notes.notes()).hasSize(2).last().asString().endsWith("and 20 more");
    }

    @Test
    void theMistakeOfALongAndWideTableIsShort() {
        assertThatThrownBy(() -> SourceListReader.read(longAndWideTable("was 10.0.0.1"), 2_000, true))
                .message()
                .startsWith("line 2: ")
                .endsWith("and 23 more")
                .hasSizeLessThan(400);
    }

    @Test
    void theColumnsThatAreCountedHaveALimit() {
        var rows = IntStream.rangeClosed(0, SourceTableReport.COLUMNS_SHOWN_MAX)
                .mapToObj(column -> "x,".repeat(column) + "::1/128")
                .collect(Collectors.joining("~"));

        assertThat(read(rows, true).notes().notes().getFirst()).endsWith("1 from further columns");
    }

    private static String longAndWideTable(String lastCell) {
        return IntStream.range(0, 2_000)
                .mapToObj(i -> "::ffff:%x:0/112,%s%s\n#10.0.0.2,a".formatted(i, "x,".repeat(i % 60), lastCell))
                .collect(Collectors.joining("\n", "ip," + "n".repeat(5_000) + "\n", ""));
    }

    private static SourceReading read(String text, boolean allowList) {
        return SourceListReader.read(text.replace('~', '\n').replace('→', '\t'), 100, allowList);
    }

    private static String texts(SourceReading reading) {
        return reading.sources().stream().map(IpRange::text).collect(Collectors.joining(" "));
    }
}
