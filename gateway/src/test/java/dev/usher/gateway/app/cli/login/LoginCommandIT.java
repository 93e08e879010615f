package dev.usher.gateway.app.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginCommandIT extends CommandFixture {

    LoginCommandIT(@TempDir Path folder) {
        super(folder);
    }

    @BeforeEach
    void logIn() {
        environment.keySet().removeIf(name -> name.startsWith("USHER"));
        run("login " + url + " --email ada@example.com --password-stdin --context eu", TestOperators.PASSWORD)
                .ok();
    }

    @Test
    void aLoginIsPrivateAndLastsUntilTheLogout() throws IOException {
        var file = folder.resolve("usher/contexts.json");
        var saved = Files.readString(file);
        assertThat(saved).doesNotContain(TestOperators.PASSWORD);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        run("create device a --type switch").ok();

        run("logout").ok();

        assertThat(run("get devices").failed(2)).contains("not logged in");
        Files.writeString(file, saved);
        assertThat(run("get devices").failed(1)).contains("Log in again");
        run("login --password-stdin", TestOperators.PASSWORD).ok();
        assertThat(run("get devices").ok()).contains("switch");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aPasswordFileWithAByteOrderMarkLogsIn(String encoding) {
        run("logout").ok();
        var file = ("\uFEFF" + TestOperators.PASSWORD + "\r\n").getBytes(Charset.forName(encoding));

        run("login --password-stdin", file).ok();

        run("get devices").ok();
    }

    @Test
    void aPasswordInACodePageIsRefusedWithTheCause() {
        var file = "Grüezi mitenand\n".getBytes(Charset.forName("windows-1252"));

        assertThat(run("login --password-stdin", file).failed(1)).contains("standard input: not UTF-8");
        assertThat(run("password", file).failed(1)).contains("standard input: not UTF-8");
    }

    @Test
    void flagsComeFirstAndACredentialStaysWithItsAddress() {
        var other = url.replace("127.0.0.1", "localhost");
        assertThat(run("get status --context eu --url " + other).failed(2)).contains("not logged in");
        assertThat(run("login http://192.0.2.1 --token-stdin", "secret").failed(2))
                .contains("https://");

        environment.put("USHER_ADMIN_URL", other);
        assertThat(run("get status").failed(2)).contains("not logged in");
        run("get status --url " + url).ok();

        environment.put("USHER_API_TOKEN", "wrong");
        assertThat(run("get status --url http://0.0.0.0:1").failed(2)).contains("or a loopback address");
        assertThat(run("get status --url " + url).failed(1)).contains("token_unknown");
        run("get status --context eu").ok();
    }

    @Test
    void contextsAreSwitchedAndDeleted() {
        run("login --context bad --token-stdin", "wrong").failed(1);
        run("login --context ci --token-stdin", "secret").ok();
        assertThat(run("context list").ok()).containsPattern("\\* +ci").doesNotContain("secret", "bad");

        run("context use eu").ok();
        run("disable cluster made").ok();
        run("context delete ci").ok();

        assertThat(run("get activity --limit 1").ok()).contains(TestOperators.ADA);
        assertThat(run("get status --context ci").failed(2)).contains("ci (expected: one of [eu])");
    }

    @Test
    void aPrivateAuthorityIsRememberedAndTheHostNameChecked() throws IOException {
        var authority = new TestCertificates();
        var flags = " --token-stdin --ca-file " + Files.writeString(folder.resolve("ca.pem"), authority.caPem());
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(authority.serverContext(authority.issue(folder, "admin", "localhost"))));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"listeners\": []}".getBytes(UTF_8));
            }
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(run("login https://localhost:" + port + " --token-stdin", "a")
                            .failed(1))
                    .contains("not trusted");
            assertThat(run("login https://127.0.0.1:" + port + flags, "a").failed(1))
                    .contains("not valid for this address");
            run("login https://localhost:" + port + flags, "a").ok();
            assertThat(run("get status -o json").ok()).contains("listeners");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTokenFromTheEnvironmentIsNotSentToTheCurrentContext() {
        environment.put("USHER_API_TOKEN", "secret");

        run("get cluster made").failed(1);

        run("get cluster made --url " + url).ok();
        run("logout").ok();
    }
}
