package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataPlaneListenersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.0.0.0:514  | true  | ' (IPv4 and IPv6)'
            [::]:514     | true  | ' (IPv4 and IPv6)'
            0.0.0.0:514  | false | ' (IPv4 only)'
            10.0.0.1:514 | true  | ''
            """)
    void theLogNamesTheIpVersionsOfAWildcard(String address, boolean hasIpv6, String expected) {
        assertThat(DataPlaneListeners.families(HostAndPort.parse(address), hasIpv6))
                .isEqualTo(expected);
    }
}
