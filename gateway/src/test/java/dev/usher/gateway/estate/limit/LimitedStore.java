package dev.usher.gateway.estate.limit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpServer;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/// A store that takes every export, behind nginx with `limit_req`. *Thread-safe.*
final class LimitedStore implements AutoCloseable {
    final int port = new LocalPorts().findFree();

    private final BitSet numbers = new BitSet();
    private final Path folder;
    private final HttpServer server;
    private final ExternalProgram nginx;

    /// @param rate the requests that may pass in a second
    /// @param refusal the status of nginx
    /// @param success the status of the store
    LimitedStore(Path folder, int rate, int refusal, int success) throws IOException {
        this.folder = folder;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 512);
        server.createContext("/", exchange -> {
            store(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
            exchange.sendResponseHeaders(success, -1);
            exchange.close();
        });
        server.start();
        int storePort = server.getAddress().getPort();
        var configuration = """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  log_format limit $limit_req_status;
                  access_log requests.log limit;
                  client_max_body_size 4m;
                  client_body_buffer_size 4m;
                  limit_req_zone $binary_remote_addr zone=all:1m rate=%dr/s;
                  limit_req zone=all burst=%d nodelay;
                  limit_req_status %d;
                  limit_req_log_level info;
                  server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; } }
                }
                """.formatted(rate, 2 * rate, refusal, port, storePort);
        Files.writeString(folder.resolve("nginx.conf"), configuration);
        nginx = ExternalProgram.start(
                folder, List.of("nginx", "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"));
        nginx.awaitListening(port);
    }

    private synchronized void store(String body) {
        DeviceCrowd.NUMBER.matcher(body).results().forEach(found -> numbers.set(Integer.parseInt(found.group(1))));
    }

    /// How many different messages have arrived.
    synchronized int messages() {
        return numbers.cardinality();
    }

    String describeRequests() throws IOException {
        var outcomes = Files.readAllLines(folder.resolve("requests.log"));
        long refusals = outcomes.stream().filter("REJECTED"::equals).count();
        return outcomes.size() + " requests, " + refusals + " refusals";
    }

    @Override
    public void close() {
        nginx.close();
        server.stop(0);
    }
}
