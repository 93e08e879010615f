package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FirstUserSetupIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder = Path.of("");

    private final LocalPorts ports = new LocalPorts();
    private final int admin = ports.findFree();

    @Test
    void withoutATerminalThePasswordGoesIntoAFileAndStaysValidAfterARestart() throws Exception {
        String password;
        try (var first = start("first.log", "")) {
            var file = folder.resolve("data/first-user.password");
            assertThat(first.output()).contains(file.toString());
            password = Files.readString(file).strip();
            assertThat(first.output()).doesNotContain(password);
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(first.output()).contains("\nFirst user: admin@localhost,");
            assertThat(login(password)).isEqualTo(201);
            assertThat(login(password + "x")).isEqualTo(401);
        }

        try (var second = start("second.log", "")) {
            assertThat(second.output()).doesNotContain("Password", "First user", password);
            assertThat(login(password)).isEqualTo(201);
        }
        assertThat(Files.readString(folder.resolve("data/first-user.json"))).doesNotContain(password);
    }

    @Test
    void noFirstUserIsCreatedWhenAUserIsConfigured() {
        var users = """
                  users:
                    - email: ops@example.com
                      password_hash: "$argon2id$v=19$m=65536,t=3,p=1$YWFhYWFhYWFhYWFhYWFhYQ$iJ/eUZorhPBDwV4V46aJZ4BdVZuIZun8DGvYoVOtW+k"
                      permissions: [CLUSTER_READ]
                """;
        try (var gateway = start("gateway.log", users)) {
            assertThat(gateway.output()).doesNotContain("Password", "First user");
            assertThat(folder.resolve("data/first-user.json")).doesNotExist();
        }
    }

    @Test
    @Tag("soak")
    void anUnreadableFileEndsTheStart() throws Exception {
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/first-user.json"), "{}");
        write("");
        try (var gateway = process("gateway.log")) {
            assertThat(gateway.exitCode(120)).isEqualTo(1);
            assertThat(gateway.output()).contains("first-user.json (expected: as the gateway wrote it");
        }
    }

    /// Its password is handed out once, so a start that fails for another mistake must not use it up.
    @Test
    @Tag("soak")
    void noFirstUserIsCreatedWhenAListenersCertificateIsMissing() throws Exception {
        write("");
        var file = folder.resolve("gateway.yaml");
        var text = Files.readString(file);
        Files.writeString(
                file,
                text.replace("{name: agents,", "{name: agents, tls: {certificates: [{cert_file: a, key_file: b}]},"));
        Files.writeString(folder.resolve("a"), "no certificate");
        Files.writeString(folder.resolve("b"), "no key");

        try (var gateway = process("gateway.log")) {
            assertThat(gateway.exitCode(120)).isEqualTo(BaseCommand.BAD_CONFIGURATION);
            assertThat(gateway.output()).doesNotContain("Password", "First user");
        }
        assertThat(folder.resolve("data/first-user.json")).doesNotExist();
    }

    private JavaProcess start(String log, String users) {
        write(users);
        var process = process(log);
        try (var api = new AdminApi(admin, "none")) {
            Eventually.holds("the gateway answers", LIMIT, () -> {
                assertThat(process.alive()).as(process.output()).isTrue();
                return api.statusOrZero("/livez") == 200;
            });
        }
        return process;
    }

    private JavaProcess process(String log) {
        var file = folder.resolve("gateway.yaml").toString();
        return JavaProcess.start(folder.resolve(log), List.of("-Xmx192m"), Usher.class, "gateway", file);
    }

    private void write(String users) {
        TestCertificates.write(folder.resolve("gateway.yaml"), """
                version: 1
                admin:
                  address: 127.0.0.1:%d
                %sstore: {}
                log: {format: json, access: {format: "off"}}
                listeners:
                  - {name: agents, address: "127.0.0.1:0", target: {cluster: made, service: http}}
                """.formatted(admin, users));
    }

    private int login(String password) {
        try (var api = new AdminApi(admin, "none")) {
            var form = new JsonObject().put("email", "admin@localhost").put("password", password);
            return api.post("/api/v1/sessions", form.encode()).status();
        }
    }
}
