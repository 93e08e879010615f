package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// What a gateway says of the changed files that it applies by itself. Each test restores the files that it changes.
@Tag("soak")
@Tag("control")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AppliedChangesIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String SOURCES = "127.1.0.0/24\n127.2.0.0/24\n";

    private final LocalPorts ports = new LocalPorts();
    private final int agents = ports.findFree();
    private final int syslog = ports.findFree();
    private final StubDirector director = StubDirector.answering("d-1");
    private final TestCertificates root = new TestCertificates();
    private final Path folder;
    private final GatewayProcess gateway;

    AppliedChangesIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        root.issue(folder, "server", "a.example.com", "b.example.com");
        Files.writeString(folder.resolve("allowed.txt"), SOURCES);
        var yaml = """
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: main}}
                  - {name: devices, protocol: syslog, address: "127.0.0.1:%d", spool: {size: 64MiB}, target: {cluster: down}}
                  - name: secure
                    address: 127.0.0.1:%d
                    tls: {certificates: [{cert_file: server.crt, key_file: server.key}]}
                    target: {cluster: main}
                clusters:
                  - name: main
                    directors: ["127.0.0.1:%d"]
                    access: {deny: [], restriction: {enabled: true, sources_file: allowed.txt}}
                  - {name: down, directors: ["127.0.0.1:%d"]}
                """.formatted(agents, syslog, ports.findFree(), director.port(), ports.findFree());
        gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml).awaitReady();
    }

    @AfterAll
    void stop() {
        gateway.close();
        director.close();
    }

    @Test
    void aShorterListNamesItsSendersUntilTheyAreAdmittedAgain() throws IOException {
        for (var address : new String[] {"127.1.0.1", "127.2.0.1", "127.2.0.2"}) {
            new SampleAgent(address, agents, "/", "").awaitServed();
        }

        Files.writeString(folder.resolve("allowed.txt"), "127.1.0.0/24\n");

        assertThat(awaitStatus(text -> text.contains("locked out")))
                .contains("allowed.txt", "cluster main (access)", "2 senders", "(127.2.0.1)", "(127.2.0.2)")
                .doesNotContain("(127.1.0.1)");
        assertThat(gateway.process().output())
                .containsPattern("allowed.txt.*locked out 2 senders.*127.2.0.1 at listener agents .*acl_denied");
        assertThat(overviewForClusterReaders())
                .as("the addresses of senders need the permission DEVICE_READ")
                .contains("senders_locked_out")
                .doesNotContain("127.2.0");

        Files.writeString(folder.resolve("allowed.txt"), SOURCES);
        awaitStatus(text -> !text.contains("locked out"));
    }

    @Test
    void anEditedFileNamesItsSendersToo() throws IOException {
        new SampleAgent("127.1.0.9", agents, "/", "").awaitServed();

        edit("deny: []", "deny: [127.1.0.9]");
        assertThat(awaitStatus(text -> text.contains("locked out"))).contains("gateway.yaml", "(127.1.0.9)");
        assertThat(CommandResult.of(
                                Map.of(),
                                "reload",
                                folder.resolve("gateway.yaml").toString())
                        .err())
                .contains("locked out", "1 sender");

        edit("deny: [127.1.0.9]", "deny: []");
        awaitStatus(text -> !text.contains("locked out"));
    }

    @Test
    void aRejectedFileIsAppliedOnceItsListIsCorrectedAndAnEmptiedListIsLogged() throws IOException {
        var list = Files.writeString(folder.resolve("denied.txt"), "192.0.2.300\n");
        edit("deny: []", "deny_file: denied.txt");
        awaitStatus(text -> text.contains("denied.txt"));

        Files.writeString(list, "192.0.2.1\n192.0.2.2\n");
        awaitStatus(text -> !text.contains("denied.txt"));

        Files.writeString(list, "");
        Eventually.holds(
                "the log warns",
                LIMIT,
                () -> gateway.process().output().matches("(?s).*WARN[^\n]*denied.txt[^\n]*from 2 to 0.*"));
        edit("deny_file: denied.txt", "deny: []");
    }

    @Test
    void aRenewalIsAFindingUntilTheCertificateLacksNothing() throws IOException {
        root.issue(folder, "server", "a.example.com");
        assertThat(awaitStatus(text -> text.contains("no longer names [b.example.com]")))
                .contains("server.crt");
        assertThat(dryRun("", "").err()).contains("no longer names [b.example.com]");

        root.issue(folder, "server", "a.example.com", "b.example.com");
        awaitStatus(text -> !text.contains("server.crt"));

        new TestCertificates().issue(folder, "other", "a.example.com", "b.example.com");
        edit("server.crt, key_file: server.key", "other.crt, key_file: other.key");
        awaitStatus(text -> text.contains("other.crt") && text.contains("another authority"));

        edit("other.crt, key_file: other.key", "server.crt, key_file: server.key");
        awaitStatus(text -> !text.contains("another authority"));
    }

    @Test
    void aDryRunSaysThatASpoolIsLeftBehind() throws IOException {
        try (var device = RawClient.connect(syslog)) {
            device.send("<13>one\n<13>two\n");
            Eventually.holds(
                    "the messages are spooled",
                    LIMIT,
                    () -> gateway.adminApi().get("/metrics").body().matches("(?s).*usher_spool_messages\\{[^}]*} 2.*"));
        }

        assertThat(dryRun("name: devices", "name: renamed").err()).contains("devices.tcp", "2 messages", "left behind");
        assertThat(dryRun("spool: {size: 64MiB}, ", "").err()).contains("left behind");
        assertThat(dryRun("size: 64MiB", "size: 64MiB, dir: elsewhere").err()).contains("left behind");
        assertThat(dryRun("size: 64MiB", "size: 128MiB").err()).doesNotContain("left behind");
    }

    private String awaitStatus(Predicate<String> condition) {
        Eventually.holds("the status changes", LIMIT, () -> condition.test(status()));
        return status();
    }

    private String status() {
        return CommandResult.of(gateway.commandEnvironment(), "status").out();
    }

    /// Returns the overview as a new API token sees it whose only permission is CLUSTER_READ.
    private String overviewForClusterReaders() throws IOException {
        var token = TokenValue.generate(new SecureRandom());
        edit("  api_tokens:\n", """
                  api_tokens:
                    - {name: reader, email: reader@example.com, digest: "%s", permissions: [CLUSTER_READ]}
                """.formatted(token.digest()));
        try (var reader = new AdminApi(URI.create(gateway.adminApi().url()).getPort(), token.reveal())) {
            Eventually.holds("the token is known", LIMIT, () -> reader.statusOrZero("/api/v1/overview") == 200);
            return reader.get("/api/v1/overview").body();
        }
    }

    private void edit(String old, String next) throws IOException {
        var file = folder.resolve("gateway.yaml");
        Files.writeString(file, Files.readString(file).replace(old, next));
    }

    private CommandResult dryRun(String old, String next) throws IOException {
        var text = Files.readString(folder.resolve("gateway.yaml")).replace(old, next);
        var copy = Files.writeString(folder.resolve("next.yaml"), text);
        return CommandResult.of(Map.of(), "reload", "--dry-run", copy.toString());
    }
}
