package dev.usher.gateway.estate;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SyslogShutdownIT {
    @Test
    void theLastLineHasTheTotalOfTheMessagesThatWereGivenUp(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        try (var gateway = GatewayProcess.start(
                folder, ports, "{ready_delay: 0s, drain_timeout: 1s}", """
                listeners:
                  - {name: syslog, protocol: tcp, address: "127.0.0.1:%d", framing: auto, spool: off, target: {cluster: logs, service: syslog}}
                clusters:
                  - name: logs
                    plaintext: accepted
                    health: {check: tcp, service: syslog}
                    directors:
                      - {name: d1, address: 127.0.0.1, port: %d, services: {syslog: %d}}
                      - {name: d2, address: 127.0.0.1, port: %d, services: {syslog: %d}}
                      - {name: d3, address: 127.0.0.1, port: %d, services: {syslog: %d}}
                """.formatted(IntStream.range(0, 7)
                        .mapToObj(i -> i == 0 ? port : FreePorts.reserveConsecutive(2))
                        .toArray()))) {
            gateway.awaitReady();
            for (int i = 0; i < 10; i++) {
                try (var device = connect(port)) {
                    write(device, "<14>text\n".repeat(3800));
                    device.shutdownOutput();
                    readToEnd(device);
                }
            }

            gateway.process().terminate();

            assertThat(gateway.process().exitCode(60)).isZero();
            assertThat(gateway.process().output())
                    .contains("10 requests cut, 38000 messages given up (38000 lost, 0 possibly lost)");
        }
    }
}
