package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerReloadTest {
    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http | token: required                                  | AT_ONCE
            http | trusted_proxies: [192.0.2.1]                     | AT_ONCE
            http | limits: {connections: 5}                         | AT_ONCE
            http | limits: {requests_per_second_per_token: 5}       | AT_ONCE
            tcp  | proxy_protocol: {accept_from: [192.0.2.1]}       | AT_ONCE
            udp  | limits: {sessions: 5, sessions_per_source: 5}    | AT_ONCE
            http | limits: {connections: 5, body_size: 1MiB}        | NEW_CONNECTIONS
            http | token_header: X-SF-Token                         | NEW_CONNECTIONS
            http | forward_credentials: true                        | NEW_CONNECTIONS
            http | proxy_protocol: {accept_from: [192.0.2.1]}       | NEW_CONNECTIONS
            tcp  | timeouts: {idle: 1s}                             | NEW_CONNECTIONS
            http | tls: {certificates: [{cert_file: a, key_file: a}]} | NEW_LISTENER
            tcp  | framing: lf                                      | NEW_LISTENER
            tcp  | proxy_protocol: {send: v2}                       | NEW_LISTENER
            udp  | limits: {queue_size: 1MiB}                       | NEW_LISTENER
            udp  | timeouts: {idle: 1s}                             | NEW_LISTENER
            """)
    void aChangeNeedsWhatItsKeysDeclare(String protocol, String keys, ListenerReload needed) throws IOException {
        Files.createFile(folder.resolve("a"));
        var plain = read(protocol, "");
        var changed = read(protocol, keys);

        assertThat(plain.reloadTo(changed)).isEqualTo(needed);
        assertThat(changed.reloadTo(plain)).isEqualTo(needed);
    }

    @Test
    void anotherProtocolNeedsANewListener() {
        assertThat(read("http", "").reloadTo(read("tcp", ""))).isEqualTo(ListenerReload.NEW_LISTENER);
        assertThat(read("tcp", "").reloadTo(read("udp", ""))).isEqualTo(ListenerReload.NEW_LISTENER);
    }

    private ListenerSettings read(String protocol, String keys) {
        var text = "{name: a, protocol: %s, address: '127.0.0.1:0', target: {cluster: b, service: c}, %s}"
                .formatted(protocol, keys);
        return ConfigReader.parseYaml(
                        "listener",
                        text,
                        folder,
                        _ -> null,
                        root -> ListenerSettings.KEYS.read(root, new ConfigUniquenessChecker()))
                .value();
    }
}
