package dev.usher.gateway.app.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.certificate.CertificateGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Stands in for the management API during [CommandCacheTraining]. It prints its port, and ends with its standard
/// input. It is a process of its own, so that the classes of a server stay out of the cache.
public final class CacheTrainingApiStub {

    private static final String PASSWORD = "training";

    /// Has the keys of all kinds of objects.
    private static final String OBJECT = """
    {"name": "a", "id": "a", "type": "managed", "enabled": true, "revision": 1, "changed": true, "tls": {},
     "state": "drained", "connection": "connected", "directors": [], "listeners": [], "sources": [],
     "quorum": {"ok": true}, "requests_per_second": 1.5, "csrf": "a", "value": "a"}""";

    private CacheTrainingApiStub() {}

    /// @param arguments the file to write the certificate of its authority to
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        var generator = new CertificateGenerator(
                Instant.ofEpochMilli(Ticker.system().epochMillis()), Duration.ofDays(1), new SecureRandom());
        var authority = generator.authority("Training");
        Files.writeString(Path.of(arguments[0]), authority.chainPem());
        var own = generator.server("stub", List.of("localhost"), authority);
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("stub", own.key(), PASSWORD.toCharArray(), own.chain().toArray(Certificate[]::new));

        var server = serve(store);
        try {
            System.out.println(server.getAddress().getPort());
            System.in.transferTo(OutputStream.nullOutputStream());
        } finally {
            server.stop(0);
        }
    }

    private static HttpsServer serve(KeyStore store) throws IOException, GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", CacheTrainingApiStub::respond);
        server.start();
        return server;
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            var body = ("{\"items\": [" + OBJECT + "]," + OBJECT.substring(1)).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Set-Cookie", "__Host-usher_session=a; Path=/");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
