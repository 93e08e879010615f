package dev.usher.gateway.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usher.gateway.app.cli.CommandEnvironment;
import dev.usher.gateway.app.cli.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Trains the AOT cache of short commands: runs common ones over TLS against a stub of the management API.
/// `gateway/bin/usher` runs this once after a build. A real gateway would fill the cache with classes that every
/// command then has to load.
public final class CommandCacheTraining {

    private static final String PASSWORD = "training";

    /// Has the keys of all kinds of objects.
    private static final String OBJECT = """
    {"name": "a", "id": "a", "type": "managed", "enabled": true, "revision": 1, "changed": true, "tls": {},
     "state": "drained", "connection": "connected", "directors": [], "listeners": [], "sources": [],
     "quorum": {"ok": true}, "requests_per_second": 1.5}""";

    private static final String COMMANDS = """
    login --email a --password-stdin
    context list
    get clusters --search a
    get directors
    get tokens -o json
    describe cluster a
    create director a --service http=1
    create cluster a --directors a,b,c
    create token a --cluster a
    wait director a --for connected --timeout 1s
    export
    apply -f -
    delete device a --yes
    drain a
    token new --name a
    version
    --help""";

    private CommandCacheTraining() {}

    /// @param arguments a folder for its files
    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        var folder = Files.createDirectories(Path.of(arguments[0]));
        var store = generateKey(folder.resolve("stub.jks"));
        var certificate = Base64.getMimeEncoder()
                .encodeToString(store.getCertificate("mykey").getEncoded());
        var authority = Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----\n");
        var server = serve(store);
        try {
            var environment = Map.of(
                    "XDG_CONFIG_HOME",
                    folder.toString(),
                    "USHER_CA",
                    authority.toString(),
                    "USHER_ADMIN_URL",
                    "https://localhost:" + server.getAddress().getPort());
            COMMANDS.lines().forEach(command -> run(command, environment));
        } finally {
            server.stop(0);
        }
    }

    private static void run(String command, Map<String, String> environment) {
        var system = Usher.systemContext();
        var log = new StringWriter();
        var terminal =
                Terminal.piped("clusters: [{name: a, enabled: false}]", new PrintWriter(log), new PrintWriter(log));
        var context = new CommandEnvironment(
                terminal, environment, system.ticker(), system.sleeper(), system.zone(), system.random());
        if (Usher.execute(context, command.split(" ", -1)) != 0) {
            throw new IllegalStateException(command + ": " + log);
        }
    }

    /// In another process: with Bouncy Castle in the cache, each start would verify its signed jars.
    private static KeyStore generateKey(Path file) throws IOException, GeneralSecurityException, InterruptedException {
        var command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/keytool",
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD,
                "-keypass",
                PASSWORD));
        command.addAll(List.of(
                "-genkeypair -storetype JKS -keyalg EC -groupname secp256r1 -dname CN=localhost".split(" ", -1)));
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(file.resolveSibling("keytool.log").toFile())
                .start()
                .waitFor();
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static HttpsServer serve(KeyStore store) throws IOException, GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", CommandCacheTraining::respond);
        server.start();
        return server;
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            var body = ("{\"items\": [" + OBJECT + "]," + OBJECT.substring(1)).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
