package dev.usher.gateway.core.config.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.core.config.ReferenceConfigFiles;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlChannelSettingsTest {

    private static final Map<String, String> ENVIRONMENT =
            Map.of("HOST", "gateway-0.usher", "WRONG", "gateway 0", "LINES", "first\nsecond");

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void fillCertificates() throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "gateway-1, gateway-1:8482",
        "gateway-1:443, gateway-1:443",
        "${env:HOST}, gateway-0.usher:8482",
        "10.0.0.1, 10.0.0.1:8482",
        "2001:db8::1, [2001:db8::1]:8482",
        "[2001:db8::1]:443, [2001:db8::1]:443"
    })
    void anAdvertisedHostWithoutAPortGetsThePortOfTheAddress(String text, String expected) {
        assertThat(advertised("advertise: '" + text + "', ")).hasToString(expected);
    }

    @Test
    void noAddressIsAdvertisedByDefault() {
        assertThat(advertised("")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "[::]:8482", "gateway-1:0", "gateway 1", "https://gateway-1", "10.0.0"})
    void rejectsAdvertisedAddressesThatNobodyCanConnectTo(String text) {
        var thrown = catchThrowableOfType(ConfigException.class, () -> advertised("advertise: '" + text + "', "));

        assertThat(thrown)
                .hasMessageContaining("control.advertise: \"" + text + "\" (expected: a host that sidecars can connect"
                        + " to, or host:port, IPv6 as [address]:port)");
    }

    @ParameterizedTest
    @CsvSource({
        "${env:WRONG}, ' (expected: a host that'",
        "${env:LINES}, ' (expected: a host that'",
        "${env:UNSET}, ' (expected: an environment variable that is set'"
    })
    void aMistakeInAVariableNamesTheVariable(String reference, String rest) {
        var thrown = catchThrowableOfType(ConfigException.class, () -> advertised("advertise: '" + reference + "', "));

        assertThat(thrown).hasMessageContaining("control.advertise: " + reference + rest);
    }

    private @Nullable HostAndPort advertised(String advertise) {
        var yaml = "control: {address: '0.0.0.0:8482', " + advertise
                + "tls: {cert_file: certs/gateway.crt, key_file: certs/gateway.key}}";
        return ConfigReader.parseYaml("gateway.yaml", yaml, folder, ENVIRONMENT::get, root -> {
                    var control = root.section(
                            "control",
                            section -> ControlChannelSettings.KEYS.read(section, new ConfigUniquenessChecker()));
                    root.rejectUnknownKeys();
                    return control.get();
                })
                .value()
                .advertisedAddress();
    }
}
