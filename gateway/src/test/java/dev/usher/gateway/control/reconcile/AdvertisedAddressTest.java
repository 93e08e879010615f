package dev.usher.gateway.control.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.process.ControlChannelSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvertisedAddressTest {

    @Test
    void theConfiguredAddressIsAdvertised() {
        assertThat(chosen("0.0.0.0:8482", "gateway-1:443", "10.0.0.1")).isEqualTo("gateway-1:443");
        assertThat(chosen("10.0.0.2:8482", null, "10.0.0.1")).isEqualTo("10.0.0.2:8482");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1 10.0.0.1 10.0.0.2, 10.0.0.1:8482",
        "::1 fe80::1 2001:db8::1 10.0.0.1, 10.0.0.1:8482",
        "127.0.0.1 fe80::1 2001:db8::1, [2001:db8:0:0:0:0:0:1]:8482",
        "127.0.0.1 169.254.0.1, 127.0.0.1:8482"
    })
    void aWildcardIsReplacedByTheFirstAddressThatOthersCanReach(String localAddresses, String endpoint) {
        assertThat(chosen("0.0.0.0:8482", null, localAddresses.split(" ", -1))).isEqualTo(endpoint);
        assertThat(chosen("[::]:8482", null, localAddresses.split(" ", -1))).isEqualTo(endpoint);
    }

    @Test
    void aWildcardIsReplacedByAnAddressOfThisMachine() {
        assertThat(AdvertisedAddress.of(control("0.0.0.0:8482", null)))
                .endsWith(":8482")
                .doesNotStartWith("0.0.0.0");
        assertThat(AdvertisedAddress.of(null)).isEmpty();
    }

    private static String chosen(String address, @Nullable String advertised, String... localAddresses) {
        return AdvertisedAddress.choose(
                        control(address, advertised),
                        () -> Arrays.stream(localAddresses)
                                .map(InetAddress::ofLiteral)
                                .toList())
                .toString();
    }

    private static ControlChannelSettings control(String address, @Nullable String advertised) {
        return new ControlChannelSettings(
                HostAndPort.parse(address),
                advertised == null ? null : HostAndPort.parse(advertised),
                new CertificateFileSettings(Path.of("crt"), Path.of("key")));
    }
}
