package dev.usher.gateway.control.api.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Clients that try to keep others from the admin address with requests that never end.
class AdminConnectionLimitsIT {

    private final TestAdminServer server = new TestAdminServer();

    AdminConnectionLimitsIT() throws Exception {}

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    @Test
    void authenticatedConnectionsWithUnfinishedRequestsKeepNobodyOut() throws Exception {
        var held = new ArrayList<RawClient>();
        var head = " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer all\r\n";
        try {
            while (held.size() < AdminConnectionLimiter.MAX) {
                held.add(RawClient.connect(server.port()));
                held.getLast().send("GET /api/v1/status" + head + "\r\n").reply();
                held.getLast()
                        .send("POST /api/v1/sessions" + head + "Expect: 100-continue\r\nContent-Length: 9\r\n\r\n");
                assertThat(held.getLast().reply().status()).isEqualTo(100);
            }

            try (var monitoring = RawClient.connect(server.port())) {
                assertThat(monitoring.get("/livez").status()).isEqualTo(200);
            }
        } finally {
            for (var connection : held) {
                connection.close();
            }
        }
    }

    @Test
    void aRejectedBodyOfEndlessChunksEndsItsConnection() throws Exception {
        try (var stranger = RawClient.connect(server.port())) {
            stranger.send("POST /api/v1/devices HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
            assertThat(stranger.reply().status()).isEqualTo(401);

            stranger.send("1\r\na\r\n".repeat(AdminHttp1Guard.BODY_PIECES_MAX + 1));

            assertThat(stranger.ended()).isTrue();
        }
    }
}
