package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.ConfigurationParts;
import dev.usher.gateway.core.config.GatewayConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which listeners have a spool, for the gateway and for `usher spool`, which reads only a part of the file.
class SpoolSettingsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: syslog                                  | 1024
            protocol: tcp, framing: lf                        | 1024
            protocol: udp                                     | 1024
            protocol: udp, session: none                      | 1024
            protocol: udp, director_protocol: tcp             | 1024
            protocol: flow, source_address: none              | 1024
            protocol: syslog, spool: on                       | 1024
            protocol: syslog, spool: {}                       | 1024
            protocol: udp, spool: {size: 2MiB}                | 2
            protocol: syslog, spool: off                      | 0
            protocol: syslog, spool: false                    | 0
            protocol: udp, spool: 'OFF'                       | 0
            protocol: udp, session: request_reply             | 0
            protocol: udp, session: request_reply, spool: off | 0
            protocol: tcp                                     | 0
            protocol: http                                    | 0
            """)
    void everyListenerThatCanHaveASpoolHasOneUnlessItIsOff(String keys, long mebibytes) throws IOException {
        var file = fileWith(keys);

        var listener = GatewayConfiguration.loadToRun(file).value().listeners().getFirst();

        var spool = listener.protocol().spool();
        assertThat(spool == null ? 0 : spool.sizeBytes() >> 20).isEqualTo(mebibytes);
        assertThat(ConfigurationParts.spools(file)).containsExactly(ListenerSpool.of(listener));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: syslog, spool: 10GiB                   | spool: 10GiB (expected: keys and values, such as size; or
            protocol: udp, spool: [off]                      | listeners[0].spool:
            protocol: udp, session: request_reply, spool: on | session: request_reply (expected: none or source
            protocol: tcp, spool: on                         | spool: has no effect
            """)
    void anyOtherValueIsAMistake(String keys, String message) throws IOException {
        var file = fileWith(keys);

        assertThatThrownBy(() -> GatewayConfiguration.loadToRun(file)).hasMessageContaining(message);
    }

    private Path fileWith(String keys) throws IOException {
        return Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners: [{name: logs, address: ':5514', target: {cluster: main, service: logs}, %s}]
                clusters: [{name: main, type: pool, directors: ['10.0.0.1:514']}]
                """.formatted(keys));
    }
}
