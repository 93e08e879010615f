package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UdpListenerSettingsTest {
    private static final String TARGET = "target: {cluster: eu-west, service: syslog}";
    private static final String TO_TCP = TARGET + ", director_protocol: tcp";

    @Test
    void exportersMayBeSilentForLongerThanOtherDevices() {
        assertThat(read(TARGET).timeouts().idle()).isEqualTo(Duration.ofMinutes(1));
        assertThat(read(TARGET + ", flow: auto, source_address: none")
                        .timeouts()
                        .idle())
                .isEqualTo(Duration.ofHours(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flow: ipfix, session: none                 | session: none (expected: source with flow
            source_address: proxy_v1                   | source_address: proxy_v1 (expected: none, proxy_v2
            flow: ipfix, source_address: syslog_header | source_address: syslog_header (expected: none, proxy_v2 or
            session: none, source_address: transparent | session: none (expected: source or request_reply with
            flow: sflow, templates: {size: 1MiB}       | templates: has no effect
            token: required                            | listeners[0].token
            limits: {connections: 5}                   | limits.connections: unknown key
            """)
    void contradictionsAreMistakes(String keys, String message) {
        assertThatThrownBy(() -> read(TARGET + ", " + keys)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flow: auto                    | director_protocol: tcp (expected: udp with flow
            session: request_reply        | session: request_reply (expected: none or source with director_protocol
            source_address: proxy_v2      | source_address: proxy_v2 (expected: none or syslog_header
            source_address: transparent   | source_address: transparent (expected: none or syslog_header
            director_framing: as_received | director_framing: as_received (expected: lf
            messages: {queue_size: 1MiB}  | messages.queue_size: unknown key
            """)
    void whatSharedConnectionsCannotDoIsAMistake(String keys, String message) {
        assertThatThrownBy(() -> read(TO_TCP + ", " + keys)).hasMessageContaining(message);
    }

    @Test
    void aCopyOverTcpHasNoProxyHeader() {
        assertThatThrownBy(() -> read("director_protocol: tcp, target: {cluster: a, service: b,"
                        + " copy_to: {cluster: c, service: b, source_address: proxy_v2}}"))
                .hasMessageContaining("copy_to.source_address: proxy_v2");
    }

    @ParameterizedTest
    @CsvSource({"director_framing: octet_counted", "resend: off", "messages: {confirm_interval: 1s}"})
    void keysOfConnectionsNeedTcpAndReplaceTheListener(String key) {
        assertThatThrownBy(() -> read(TARGET + ", " + key))
                .hasMessageContaining("has no effect (expected: together with director_protocol: tcp)");
        assertThat(read(TO_TCP).reloadTo(read(TO_TCP + ", " + key))).isEqualTo(ListenerReload.NEW_LISTENER);
    }

    @Test
    void tcpToDirectorsTakesItsLimitsFromTheListener() {
        var listener = read(TO_TCP + ", session: none, limits: {queue_size: 1MiB}, timeouts: {queue: 3s}");

        assertThat(listener.protocol().syslog())
                .returns(SyslogSettings.DirectorFraming.LF, SyslogSettings::directorFraming)
                .returns(true, SyslogSettings::spread)
                .returns(true, SyslogSettings::resend)
                .returns(1 << 20, SyslogSettings::queueBytes)
                .returns(8 << 20, SyslogSettings::windowBytes)
                .returns(Duration.ofSeconds(3), SyslogSettings::queueTimeout);
        assertThat(listener.timeouts().connect()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void anotherDirectorProtocolReplacesTheListener() {
        assertThat(read(TARGET).protocol().syslog()).isNull();
        assertThat(read(TARGET).reloadTo(read(TO_TCP))).isEqualTo(ListenerReload.NEW_LISTENER);
    }

    @Test
    void aReplayRateOverTcpGetsAWarning() {
        assertThat(warnings("director_protocol: tcp, spool: {dir: spool, replay_rate: 100}"))
                .singleElement()
                .asString()
                .contains("replay_rate has no effect");
    }

    @Test
    void datagramsHaveNothingToMatch() {
        assertThatThrownBy(() -> read("routes: [{match: {host: example.com}, " + TARGET + "}]"))
                .hasMessageContaining("routes: a match (expected: only source or device_cluster");
    }

    @Test
    void flowsNeedAChoiceOfTheSourceAddress() {
        assertThatThrownBy(() -> read(TARGET + ", flow: auto"))
                .hasMessageContainingAll("listeners[0].source_address: missing", "transparent", "proxy_v2", "none");
        assertThat(warnings("flow: ipfix, source_address: none")).isEmpty();
        assertThat(warnings("flow: auto, source_address: transparent")).isEmpty();
        assertThat(warnings("flow: auto, source_address: proxy_v2")).isEmpty();
        assertThat(warnings("flow: none")).isEmpty();
    }

    private static List<?> warnings(String keys) {
        return GatewayConfiguration.parse("test.yaml", file(TARGET + ", " + keys), Path.of(""), _ -> null)
                .warnings();
    }

    private static String file(String keys) {
        return "version: 1\nstore:\nlisteners: [{name: in, protocol: udp, address: '127.0.0.1:514', " + keys + "}]";
    }

    private static ListenerSettings read(String keys) {
        return GatewayConfiguration.parse("test.yaml", file(keys), Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
    }
}
