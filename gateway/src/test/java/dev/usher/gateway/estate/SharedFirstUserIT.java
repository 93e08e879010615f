package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the first user of gateways that share a store and have no configured users.
@Tag("soak")
class SharedFirstUserIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder = Path.of("");

    private final LocalPorts ports = new LocalPorts();

    @Test
    void oneGatewayCreatesTheFirstUserWhoMayLogInToAll() throws Exception {
        try (var server = TestPostgresql.start()) {
            var url = TestPostgresql.url(server.createDatabase());
            int firstPort = ports.findFree();
            int secondPort = ports.findFree();
            try (var first = start("one", firstPort, url);
                    var second = start("two", secondPort, url)) {
                awaitRunning(firstPort, first);
                awaitRunning(secondPort, second);

                var files = Stream.of("one", "two")
                        .map(name -> folder.resolve(name + "/data/first-user.password"))
                        .filter(Files::exists)
                        .toList();
                assertThat(files).hasSize(1);
                var password = Files.readString(files.getFirst()).strip();
                assertThat(first.output() + second.output()).doesNotContain(password);
                assertThat(login(firstPort, password)).isEqualTo(201);
                assertThat(login(secondPort, password)).isEqualTo(201);
            }
        }
    }

    private JavaProcess start(String name, int adminPort, String url) throws Exception {
        var gatewayFolder = Files.createDirectory(folder.resolve(name));
        TestCertificates.write(
                gatewayFolder.resolve("gateway.yaml"), """
                version: 1
                gateway: {name: %s}
                admin:
                  address: 127.0.0.1:%d
                store: {url: "%s", secret_key: "%s"}
                log: {access: {format: "off"}}
                listeners:
                  - {name: agents, address: "127.0.0.1:0", target: {cluster: local, service: http}}
                """.formatted(name, adminPort, url, StoreEditor.SECRET_KEY));
        return JavaProcess.start(
                gatewayFolder.resolve("gateway.log"),
                List.of("-Xmx192m"),
                Usher.class,
                "gateway",
                gatewayFolder.resolve("gateway.yaml").toString());
    }

    private static void awaitRunning(int adminPort, JavaProcess process) {
        try (var api = new AdminApi(adminPort, "none")) {
            Eventually.holds("the gateway answers", LIMIT, () -> {
                assertThat(process.alive()).as(process.output()).isTrue();
                return api.statusOrZero("/livez") == 200;
            });
        }
    }

    private static int login(int adminPort, String password) {
        try (var api = new AdminApi(adminPort, "none")) {
            var form = new JsonObject().put("email", "admin@localhost").put("password", password);
            return api.post("/api/v1/sessions", form.encode()).status();
        }
    }
}
