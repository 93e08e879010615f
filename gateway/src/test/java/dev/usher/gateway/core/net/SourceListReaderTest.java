package dev.usher.gateway.core.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables of this test, `~` ends a line.
class SourceListReaderTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            `# offices~10.1.0.0/24 # was 10.9.0.0/24, "old~~// lab~::1` => 10.1.0.0/24 ::1
            ; a feed~10.1.0.0/24 ; SBL1 => 10.1.0.0/24
            10.1.0.0,255.255.255.0 => 10.1.0.0/24
            Berlin;10.1.0.0;255.255.255.0~Store #2;10.2.0.0;/16 => 10.1.0.0/24 10.2.0.0/16
            10.1.0.0 255.255.255.0 Berlin~10.2.0.1 - 10.2.0.9 Rome~10.3.0.1 - Oslo => 10.1.0.0/24 10.2.0.1-10.2.0.9 10.3.0.1
            10.0.0.1, 10.0.0.9 => 10.0.0.1 10.0.0.9
            10.0.0.1;10.0.0.2;10.0.0.3,10.1.0.0/16,10.2.0.0/16 => 10.0.0.1 10.0.0.2 10.0.0.3 10.1.0.0/16 10.2.0.0/16
            10.0.0.1 to 10.0.0.5~[::1] - ff~10.1.0.0 / 16 => 10.0.0.1-10.0.0.5 ::1-::ff 10.1.0.0/16
            sep=;~Offices, 01.02.2026~~Site;IP Address~"Rome; ""A"" ~floor 2";"10.0.0.1"~;; => 10.0.0.1
            End IP,Site,Start IP~10.0.0.9,Rome,10.0.0.1~,Oslo,10.0.1.1 => 10.0.0.1-10.0.0.9 10.0.1.1
            Network,Subnet Mask~10.1.0.0,255.255.0.0 => 10.1.0.0/16
            network,cidr~10.1.0.0,24 => 10.1.0.0/24
            network,cidr~guests,10.2.0.0/24 => 10.2.0.0/24
            prefix,network~24,10.1.0.0 => 10.1.0.0/24
            Blocked networks~10.1.0.0/24, 10.2.0.0/24 => 10.1.0.0/24 10.2.0.0/24
            network,policy~10.1.0.0/24,allow => 10.1.0.0/24
            ip,start,end,vlan~10.1.0.0,2026-01-01,2026-02-01,24 => 10.1.0.0
            site;ipv6~Rome, centre;2001:db8::1 => 2001:db8::1
            Standort;Netz~Rom;10.1.0.0/24 => 10.1.0.0/24
            ="10.0.0.1"~'10.0.0.2',12:30:00,00:11:22:33:44:55 => 10.0.0.1 10.0.0.2
            """)
    void listsAsPeopleKeepThemGiveTheCleanList(String text, String expected) {
        assertThat(SourceListReader.read(text.replace('~', '\n'), 10, false).sources())
                .map(IpRange::text)
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            10.0.0.1,10.0.0.9~10.0.1.1,10.0.1.9 => line 1: 10.0.0.1 and a further address
            Rome,10.0.0.1,10.0.0.9 => line 1: 10.0.0.1 and a further address
            von;bis~10.0.0.1;10.0.0.9 => line 2: 10.0.0.1 and a further address
            10.0.0.0/8 except 10.1.0.0/16 => line 1: 10.0.0.0/8 and a further address
            ~10.1.0.0,24 => line 2: 10.1.0.0 and 24 can mean
            10.1.0.0,0.0.0.255 => line 1: 10.1.0.0/0.0.0.255: a wildcard mask
            secret.example~10.0.0.1 => line 1: no source
            secret.example,Rome~10.0.0.1,Oslo => line 1: no source
            10.0.0.1~secret => line 2: no source
            ip,site~,secret~10.0.0.1,Rome => line 2: no source
            ip,site~,WAN~10.0.0.1,Rome => line 2: no source
            Blocked => line 1: no source
            ip,maske~10.1.0.0,24 => line 2: 10.1.0.0 and 24 can mean
            10.0.0.1:5432:secret => line 1: other text
            <html>~secret, not found => line 1: no source
            deny 10.0.0.1; => line 1: no source
            10.0.0.1, 10.0.2 => line 1: 10.0.2: 3 octets
            010.0.0.1 => line 1: 010.0.0.1: octet 1
            10.0.0.1~; 10.0.0.2 => line 2: ; can begin a comment
            10.0.0.1,"a~10.0.0.2,"b => line 1: a quote stays open
            network,policy~10.1.0.0/24,allow~10.2.0.0/24,deny => line 3: another state
            network,kind~10.1.0.0/24,accept~10.2.0.0/24,block => line 3: another state
            ip,allowed~10.0.0.1,yes~10.0.0.2,no => line 3: another state
            network,backup~10.1.0.0/24,10.2.0.0/24 => line 2: 10.1.0.0/24 and a further address
            start,end~10.0.0.1,10.0.0.9,10.2.0.0/24 => line 2: 10.0.0.1-10.0.0.9 and a further address
            ip,enabled~10.0.0.1,yes~10.0.0.2,no => line 3: another state
            10.0.0.1 allow~10.0.0.2 deny => line 2: another state
            start,end~10.0.0.1,secret => line 2: 10.0.0.1: no end
            ::1~::2~::3~::4~::5 => line 5: more than 4 sources
            """)
    void whatIsUnclearIsRefusedWithItsLineAndWithoutOtherWords(String text, String message) {
        assertThatThrownBy(() -> SourceListReader.read(text.replace('~', '\n'), 4, false))
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "windows-1252,false"})
    void filesOfWindowsKeepTheirLines(String charset, boolean marked) throws IOException {
        var bytes =
                ((marked ? "\uFEFF" : "") + "IP\tSite\r\n\r\n10.0.0.1\tKöln\r\n").getBytes(Charset.forName(charset));

        var list = SourceListReader.read(TextDecoder.decode(new ByteArrayInputStream(bytes)), 1, false)
                .sources();

        assertThat(list).containsExactly(IpRange.parse("10.0.0.1"));
        assertThat(list.line(0)).isEqualTo(3);
    }

    @Test
    void aRowHasALimit() {
        assertThatThrownBy(() -> SourceListReader.read("1".repeat(2 << 20), 1, false))
                .hasMessageStartingWith("line 1: too long");
    }

    @Tag("full")
    @Test
    void aFileHasALimit(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("list"), "10.0.0.1\n".repeat(SourceFile.SOURCES_MAX + 1));

        assertThatThrownBy(() -> SourceFile.read(file, true)).hasMessageContaining("line 200001: more than 200000");
    }
}
