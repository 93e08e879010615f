package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessWarningsTest {
    @ParameterizedTest
    @ValueSource(strings = {"protocol: udp", "protocol: tcp, framing: auto", "protocol: tcp"})
    void devicesWithoutTokensGiveNoWarningBehindAnAllowList(String protocol) {
        assertThat(warnings(protocol, "{enabled: true, sources: [10.0.0.0/8]}")).doesNotContain("not_required");
        assertThat(warnings(protocol, "{}")).contains("not_required");
    }

    @Test
    void agentsWithoutTokensStillGiveOne() {
        assertThat(warnings("protocol: http", "{enabled: true, sources: [10.0.0.0/8]}"))
                .contains("not_required");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.1.0.0,255.255.255.0", "10.1.0.7,255.255.255.0", "10.9.0.1,10.1.0.0,0.0.0.255"})
    void aMaskAsASourceOfItsOwnShowsTheBlock(String sources) {
        assertThat(warnings("protocol: udp", "{enabled: true, sources: [" + sources + "]}"))
                .contains("10.1.0.0/24");
    }

    private static String warnings(String protocol, String restriction) {
        var yaml = """
                version: 1
                listeners:
                  - {name: in, %s, address: "127.0.0.1:0", token: not_required, target: {cluster: main, service: http}}
                clusters:
                  - {name: main, directors: ["127.0.0.1:1"], access: {restriction: %s, tokens: {enabled: true}}}
                """.formatted(protocol, restriction);
        return GatewayConfiguration.parse("test", yaml, Path.of(""), _ -> null)
                .warnings()
                .toString();
    }
}
