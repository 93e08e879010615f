package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.connectFrom;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SyslogDaemon;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs rsyslog and syslog-ng with their default parsers and limits, as Directors and as Devices.
@Tag("full")
class SyslogDaemonsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String ORIGIN =
            "\\[origin ip=\"127.0.0.1\"] | \\[origin ip=\"127.0.0.1\"]$|( |\t|#011|\\^)originIp=127.0.0.1$|,\"originIp\":\"127.0.0.1\"";
    private static final List<String> MESSAGES = """
            <166>Oct 11 2001 22:14:15 fw-1 : %ASA-6-302013: Built outbound TCP connection 7
            <166>Oct 11 2001 22:14:15: %ASA-6-302013: Built outbound TCP connection 7
            <166>2001-10-11T22:14:15Z fw-1 : %FTD-6-430002: SrcIP: 10.1.1.1, DstIP: 10.1.1.2
            <166>%ASA-6-302013: Built outbound TCP connection 7
            <189>29: rtr-1: Oct 11 22:14:15.123: %SYS-5-CONFIG_I: Configured from console
            <189>12: *Oct 11 22:14:15: %SYS-5-CONFIG_I: text
            <189>: 2001 Oct 11 22:14:15 UTC: %ETHPORT-5-IF_UP: Interface Ethernet1/1 is up
            <189>date=2001-10-11 time=22:14:15 devname="fgt-1" type="traffic" srcip=10.1.1.1
            <14>Oct 11 22:14:15 pa-1 1,2001/10/11 22:14:15,0123,SYSTEM,general,0,,general,hello,pa-1
            <134>Oct 11 22:14:15 ids-1 CEF:0|Acme|Guard|1.0|100|Alert: port scan|5|src=10.1.1.1
            <134>Oct 11 22:14:15 ids-1 CEF: 0|Acme|Guard|1.0|100|port scan|5|src=10.1.1.1
            <134>CEF:0|Acme|Guard|1.0|100|port scan|5|src=10.1.1.1
            <13>Oct 11 22:14:15 mail-1 LEEF:1.0|Acme|Mail|4.0|15|src=10.1.1.1\tdst=10.1.1.2
            <13>Oct 11 22:14:15 mail-1 LEEF:2.0|Acme|Mail|4.0|15|^|src=10.1.1.1^dst=10.1.1.2
            <38>2001-10-11T22:14:15.003+00:00 web-1 sshd[42]: Accepted publickey for ada
            <38>Oct 11 22:14:15.003 web-1 sshd[42]: Accepted publickey for ada
            <38>Oct 11 22:14:15 2001 web-1 sshd[42]: Accepted publickey for ada
            <38>Oct 11 22:14:15 sshd: without a host
            <38>Oct 11 22:14:15 web-1 last message repeated 3 times
            <38>Oct 11 22:14:15 web-1
            <14>Oct 11 22:14:15 web-1 app: @cee:{"user":"ada"}
            <14>Oct 11 22:14:15 web-1 {"user":"ada"}
            <14>only some text
            """.lines().toList();

    private final int port = new LocalPorts().findFree();

    @TempDir
    Path folder = Path.of("");

    @ParameterizedTest
    @EnumSource
    void aCollectorParsesTheSameFieldsDirectlyAndThroughTheGateway(SyslogDaemon daemon) throws IOException {
        try (var collector = collector(daemon);
                var gateway = gateway(", source_address: syslog_header")) {
            collector.awaitListening(port);
            var direct = parsed(port, "\n");
            assertThat(direct).anyMatch(line -> line.contains("time=Oct 11 22:14:15 host=web-1 program=sshd pid=42"));

            for (var lineEnd : List.of("\n", "\r\n", "")) {
                var relayed = parsed(gateway.port(), lineEnd);

                assertThat(relayed)
                        .map(line -> line.replaceFirst(ORIGIN, ""))
                        .containsExactlyInAnyOrderElementsOf(direct);
                assertThat(relayed)
                        .filteredOn(line -> !line.contains("origin"))
                        .as("the columns of PAN-OS, and the message without text")
                        .hasSize(2);
            }
        }
    }

    /// A time of arrival is left out, as it differs. The last message has no header, so without line ends it comes
    /// first.
    private List<String> parsed(int target, String lineEnd) throws IOException {
        int before = received().size();
        try (var device = connect(target)) {
            write(device, String.join(lineEnd, MESSAGES.reversed()) + lineEnd);
            return awaitReceived(before + MESSAGES.size()).stream()
                    .skip(before)
                    .map(line -> line.replaceFirst("time=(?!Oct 11 22:14:15).{15} host", "host"))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gtls", "ossl"})
    void rsyslogOverTlsReconnectsWhenItIsAskedToAndLosesNothing(String driver) throws IOException {
        int input = new LocalPorts().findFree();
        var authority = new TestCertificates();
        var issued = authority.issue(folder, "gateway", "logs.example.com");
        TestCertificates.write(folder.resolve("ca.crt"), authority.caPem());
        var tls =
                ", tls: {certificates: [{cert_file: %s, key_file: %s}]}".formatted(issued.certificate(), issued.key());
        try (var collector = collector(SyslogDaemon.SYSLOG_NG);
                var gateway = gateway(tls);
                var rsyslog =
                        SyslogDaemon.RSYSLOG.start(folder, """
                        # The ossl driver reads from a descriptor after closing it, and hangs if syslog(3) reuses that.
                        global(processInternalMessages="on" DefaultNetstreamDriverCAFile="%s/ca.crt")
                        module(load="imtcp")
                        input(type="imtcp" address="127.0.0.1" port="%d" ruleset="forward")
                        ruleset(name="forward") {
                          action(type="omfwd" target="127.0.0.1" port="%d" protocol="tcp"
                                 StreamDriver="%s" StreamDriverMode="1" StreamDriverAuthMode="anon")
                        }
                        """.formatted(folder, input, gateway.port(), driver))) {
            collector.awaitListening(port);
            rsyslog.awaitListening(input);
            int sent = 0;
            try (var source = connect(input)) {
                for (; gateway.logEntries().isEmpty(); sent++) {
                    write(source, "<14>Oct 11 22:14:15 host app: " + sent + "\n");
                    int expected = sent + 1;
                    await("message " + sent + " is read", () -> gateway.messages(Count.RECEIVED) == expected);
                    if (sent == 10) {
                        gateway.dataPlane().closeIdleDownstream();
                    }
                }
            }

            assertThat(gateway.logEntry(0).detail())
                    .as("the reason for a reset")
                    .isNull();
            assertThat(awaitReceived(sent)).hasSize(sent).doesNotHaveDuplicates();
        }
    }

    @Test
    void syslogNgReadsTheAddressFromAProxyHeaderOfVersion1() throws IOException {
        try (var collector = syslogNg("transport(proxied-tcp)", "$PROXIED_SRCIP $MSG");
                var gateway = gateway(", source_address: proxy_v1");
                var device = connectFrom("127.0.0.9", gateway.port())) {
            collector.awaitListening(port);
            write(device, "<14>Oct 11 22:14:15 host app: text\n");

            assertThat(awaitReceived(1)).containsExactly("127.0.0.9 text");
        }
    }

    private ExternalProgram collector(SyslogDaemon daemon) {
        return switch (daemon) {
            case SYSLOG_NG ->
                syslogNg("keep-hostname(yes)", "$PRI time=$S_DATE host=$HOST program=$PROGRAM pid=$PID text=$MSG");
            case RSYSLOG -> daemon.start(folder, """
                    module(load="imtcp")
                    input(type="imtcp" address="127.0.0.1" port="%d" ruleset="store")
                    template(name="fields" type="string"
                             string="%%pri%% time=%%timereported%% host=%%hostname%% program=%%programname%% pid=%%procid%% text=%%msg%%\\n")
                    ruleset(name="store") { action(type="omfile" file="%s/received" template="fields") }
                    """.formatted(port, folder));
        };
    }

    private ExternalProgram syslogNg(String option, String template) {
        return SyslogDaemon.SYSLOG_NG.start(folder, """
                @version: 3.38
                options { use-dns(no); dns-cache(no); };
                log {
                  source { network(ip(127.0.0.1) port(%d) %s); };
                  destination { file("%s/received" template("%s\\n")); };
                };
                """.formatted(port, option, folder, template));
    }

    private List<String> awaitReceived(int count) {
        Eventually.holds(count + " messages are stored", LIMIT, () -> received().size() >= count);
        return received();
    }

    private List<String> received() {
        var file = folder.resolve("received");
        try {
            var text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestGateway gateway(String settings) {
        return TestGatewayOptions.with()
                .director("collector", port)
                .listener("protocol: tcp, framing: auto" + settings)
                .start();
    }
}
