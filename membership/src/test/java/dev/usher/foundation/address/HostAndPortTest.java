package dev.usher.foundation.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostAndPortTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:80,127.0.0.1,80,true",
        "[::1]:0,::1,0,true",
        "localhost:65535,localhost,65535,true",
        "0.0.0.0:1,0.0.0.0,1,false",
        "[2001:db8::1]:443,2001:db8::1,443,false",
        "gateway-1.example.com:443,gateway-1.example.com,443,false"
    })
    void parsesAndFormatsHostAndPort(String text, String host, int port, boolean loopback) {
        var address = HostAndPort.parse(text);

        assertThat(address).isEqualTo(new HostAndPort(host, port)).hasToString(text);
        assertThat(address.isLoopback()).isEqualTo(loopback);
    }

    @Test
    void bracketsAreNotPartOfAnAddress() {
        assertThat(HostSyntax.parse("[::1]")).isEqualTo("::1");
        assertThat(new HostAndPort("[::1]", 80)).hasToString("[::1]:80");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "80",
                ":80",
                "a:",
                "a:65536",
                "a:-1",
                "::1:80",
                "[::1]",
                "[::g]:1",
                "[1]:1",
                "300.1.1.1:80",
                "1.2.3:80",
                "a b:80",
                "-a:80",
                "a..b:80",
                "http://a:80",
                "[127.0.0.1]:80"
            })
    void rejectsEverythingElse(String text) {
        assertThatThrownBy(() -> HostAndPort.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:80,127.0.0.1:80,true",
        "0.0.0.0:80,127.0.0.1:80,true",
        "127.0.0.2:80,127.0.0.1:80,false",
        "127.0.0.1:80,127.0.0.1:81,false",
        "127.0.0.1:0,127.0.0.1:0,false"
    })
    void findsAddressesThatCannotBothBeBound(String left, String right, boolean conflicts) {
        assertThat(HostAndPort.parse(left).conflictsWith(HostAndPort.parse(right)))
                .isEqualTo(conflicts);
    }
}
