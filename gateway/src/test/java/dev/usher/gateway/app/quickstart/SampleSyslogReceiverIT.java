package dev.usher.gateway.app.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SampleSyslogReceiverIT {

    @Test
    void countsBothFramingsAndClosesAfterTheEndOfTheData() throws Exception {
        try (var director = new SampleDirector("director-1", "127.0.0.1", 0, 100);
                var receiver = SampleSyslogReceiver.start(director, 0);
                var _ = new Socket(InetAddress.getLoopbackAddress(), receiver.tcpPort());
                var socket = new Socket(InetAddress.getLoopbackAddress(), receiver.tcpPort())) {
            socket.setSoTimeout(60_000);

            socket.getOutputStream().write("<1>a\n6 <1>b\nc\n2026-12\n<1>d".getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(director.counters().toJson())
                    .contains("\"requests\":0,", "\"syslog_messages\":4,\"syslog_bytes\":21}");
        }
    }

    @Test
    void countsEachDatagramAsOneMessage() throws Exception {
        try (var director = new SampleDirector("director-1", "127.0.0.1", 0, 100);
                var receiver = SampleSyslogReceiver.start(director, 0);
                var socket = new DatagramSocket()) {
            socket.connect(InetAddress.ofLiteral("127.0.0.1"), receiver.udpPort());

            socket.send(new DatagramPacket(new byte[3], 3));
            socket.send(new DatagramPacket(new byte[900], 900));

            Eventually.holds(
                    "both are counted",
                    Duration.ofSeconds(60),
                    () -> director.counters().toJson().contains("\"syslog_messages\":2,\"syslog_bytes\":903}"));
        }
    }
}
