package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("devices")
@Tag("soak")
class OtlpDeviceNameIT {
    private volatile String lastExport = "";

    @Test
    void compressedExportsToAStoredPoolFollowTheRegisteredName(@TempDir Path folder) throws IOException {
        var director = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        director.createContext("/otlp/v1/logs", exchange -> {
            try (exchange;
                    var body = new GZIPInputStream(exchange.getRequestBody())) {
                lastExport = new String(body.readAllBytes(), StandardCharsets.ISO_8859_1);
                exchange.sendResponseHeaders(204, -1);
            }
        });
        director.start();
        try (var gateway = new EdgeGateway(folder);
                var device = new UdpPeer()) {
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.ports.findFree());
            gateway.start(
                    "",
                    "",
                    "name: logs, protocol: udp, director_protocol: otlp_http, target: {cluster: store},"
                            + " address: '127.0.0.1:" + address.getPort() + "'");
            var api = gateway.process().adminApi();
            var pool = api.post(
                    "/api/v1/clusters", """
                    {"name": "store", "directors": ["http://127.0.0.1:%d/otlp"],
                     "services": {"default": {"compression": "gzip"}}}""".formatted(director.getAddress().getPort()));
            assertThat(pool.status()).as(pool.body()).isEqualTo(201);

            for (var name : new String[] {"firewall-old", "firewall-new"}) {
                var registered = api.post("/api/v1/devices", """
                        {"name": "%s", "type": "firewall", "address": "127.0.0.1"}""".formatted(name));
                assertThat(registered.status()).as(registered.body()).isEqualTo(201);
                Eventually.holds("an export names " + name, EdgeGateway.LIMIT, () -> {
                    device.send(address, "message");
                    return lastExport.contains(name);
                });
                assertThat(api.delete("/api/v1/devices/" + name, "*").status()).isEqualTo(204);
            }
        } finally {
            director.stop(0);
        }
    }
}
