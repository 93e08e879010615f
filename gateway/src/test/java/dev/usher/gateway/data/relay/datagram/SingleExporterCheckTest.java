package dev.usher.gateway.data.relay.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import org.junit.jupiter.api.Test;

class SingleExporterCheckTest {
    @Test
    void onlyTheSecondExporterIsReported() {
        var check = new SingleExporterCheck();

        assertThat(check.add(IpAddress.v4(0x0a00_0001))).isNull();
        assertThat(check.add(IpAddress.v4(0x0a00_0001))).isNull();
        assertThat(check.add(IpAddress.v4(0x0a00_0002))).contains("10.0.0.1 and 10.0.0.2", "source_address");
        assertThat(check.add(IpAddress.v4(0x0a00_0003))).isNull();
    }
}
