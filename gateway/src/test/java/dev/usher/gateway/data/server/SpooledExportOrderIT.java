package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A burst from many connections of one address keeps exports waiting, so that later messages enter the spool first.
@Timeout(60)
class SpooledExportOrderIT {
    private static final int CONNECTIONS = 128;

    @Test
    void eachConnectionOfOneAddressKeepsItsOrder() throws IOException {
        var connections = new ArrayList<Socket>();
        try (var store = new OtlpLogReceiver();
                var gateway = TestGatewayOptions.with()
                        .director("a", store.port())
                        .listener("protocol: tcp, framing: lf, director_protocol: otlp_http")
                        .eventLoops(64)
                        .start()) {
            try {
                while (connections.size() < CONNECTIONS) {
                    connections.add(Sockets.connect(gateway.port()));
                }
                for (int round = 0; round < 20; round++) {
                    for (int i = 0; i < CONNECTIONS; i++) {
                        Sockets.write(
                                connections.get(i),
                                "<13>%d %02d\n".formatted(i, round).repeat(20));
                    }
                }
                await("all are confirmed", () -> gateway.ledger().confirmed() == 400 * CONNECTIONS);
            } finally {
                for (var connection : connections) {
                    connection.close();
                }
            }

            assertThat(store.texts().stream().collect(Collectors.groupingBy(text -> text.split(" ", 2)[0])))
                    .hasSize(CONNECTIONS)
                    .allSatisfy((_, texts) -> assertThat(texts).hasSize(400).isSorted());
        }
    }
}
