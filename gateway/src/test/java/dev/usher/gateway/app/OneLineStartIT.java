package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.control.authentication.Argon2;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs gateways and commands as two ordinary users, with an ordinary limit of open files.
@Tag("soak")
class OneLineStartIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    /// Has no name, as in many containers.
    private static final int OWNER = 54_321;
    private static final int NOBODY = 65_534;

    private final Path folder;
    private final Path temporary;
    private final List<JavaProcess> started = new ArrayList<>();

    /// Copies the program, as other users may be unable to read the project.
    OneLineStartIT(@TempDir Path folder) {
        this.folder = folder;
        this.temporary = folder.resolve("t");
        shell("cp -r target/usher.jar target/lib bin/jvm.options $0 && chmod -R a+rX $0 && mkdir -m 1777 $0/t");
    }

    @AfterEach
    void stop() {
        started.forEach(JavaProcess::close);
    }

    @Test
    void onlyTheOwnerCommandsItAndItsSpoolOutlivesAKill() throws IOException {
        var ports = new LocalPorts();
        var listener = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.findFree());
        var director = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.findFree());
        var line = "gateway --protocol udp --admin 127.0.0.1:0 --listen 127.0.0.1:%d --to 127.0.0.1:%d --spool %s"
                .formatted(listener.getPort(), director.getPort(), temporary.resolve("kept"));
        var first = await(usher(OWNER, line), " started;");
        await(first, " is up: ");
        assertThat(first.output()).contains("usher status", "usher console").doesNotContainIgnoringCase("warn");

        assertThat(run(NOBODY, "console", 1)).contains("gateway: none found");
        assertThat(run(0, "status", 1)).contains("sudo -u '#" + OWNER + "' usher status");
        var curl = " curl -sf --unix-socket $0/t/usher-*/api http://localhost/api/v1/status";
        shell(as(OWNER) + curl + " && ! " + as(NOBODY) + curl);
        assertThat(run(OWNER, line, 2)).contains("a folder that no running gateway uses");

        try (var device = new DatagramSocket()) {
            device.send(new DatagramPacket(new byte[] {42}, 1, listener));
            await(first, "UDP port unreachable");
        }
        assertThat(run(OWNER, "drain --force 127.0.0.1:" + director.getPort(), 0))
                .contains("is drain");
        first.kill();

        try (var collector = new DatagramSocket(director)) {
            var second = await(usher(OWNER, line), " started;");
            var packet = new DatagramPacket(new byte[1], 1);
            collector.setSoTimeout((int) LIMIT.toMillis());
            collector.receive(packet);
            assertThat(packet.getData()).containsExactly(42);
            assertThat(temporary).isDirectoryNotContaining("glob:**/usher-" + first.pid() + "-*");

            aSecondGatewayMustBeChosenUntilItHasAUser(second, ports.findFree());
        }
    }

    @Test
    void twoLinesInOneFolderKeepTheirOwnMessagesAndLeaveNothingBehind() throws IOException {
        shell("chown " + OWNER + " $0");
        var ports = new LocalPorts();
        var lines = Stream.generate(() -> new SyslogLine(ports.findFree(), ports.findFree()))
                .limit(2)
                .toList();
        var gateways = lines.stream()
                .map(line -> await(usher(OWNER, line.text()), " started;"))
                .toList();
        for (var line : lines) {
            line.send();
        }
        for (var gateway : gateways) {
            gateway.terminate();
            await(gateway, "1 messages are kept");
            assertThat(gateway.exitCode(60)).isZero();
        }

        for (var line : lines.reversed()) {
            var gateway = await(usher(OWNER, line.text()), " started;");
            line.receive();
            gateway.terminate();
            assertThat(gateway.exitCode(60)).isZero();
        }

        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void withoutAWritableFolderMessagesWaitInMemoryAndTheStatusSaysSo() throws IOException {
        var ports = new LocalPorts();
        var line = new SyslogLine(ports.findFree(), ports.findFree());
        await(usher(OWNER, line.text()), " started;");

        line.send();

        Eventually.holds("the status says so", LIMIT, () -> {
            var status = usher(OWNER, "status");
            status.exitCode(60);
            return status.output().contains("only in memory");
        });
        line.receive();
    }

    /// The shortest command line for syslog, with the Device and the collector that belong to it.
    private record SyslogLine(int port, int collectorPort) {
        String text() {
            return "gateway --protocol syslog --admin 127.0.0.1:0 --listen 127.0.0.1:%d --to 127.0.0.1:%d"
                    .formatted(port, collectorPort);
        }

        void send() throws IOException {
            try (var device = new Socket(InetAddress.getLoopbackAddress(), port)) {
                device.getOutputStream().write(("<13>to " + port + "\n").getBytes(StandardCharsets.UTF_8));
                device.shutdownOutput();
                device.setSoTimeout((int) LIMIT.toMillis());
                assertThat(device.getInputStream().read()).isEqualTo(-1);
            }
        }

        /// Runs the collector until it has a message, and checks that it is the one that [#send] has sent.
        void receive() throws IOException {
            try (var collector = new ServerSocket(collectorPort, 50, InetAddress.getLoopbackAddress())) {
                collector.setSoTimeout((int) LIMIT.toMillis());
                var received = "";
                for (int i = 0; i < 1000 && received.isEmpty(); i++) {
                    try (var connection = collector.accept()) {
                        received = new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                    }
                }
                assertThat(received).isEqualTo("<13>to " + port + "\n");
            }
        }
    }

    @Test
    @Tag("control")
    void aGatewayWithPrivateTemporaryFilesAdvisesALogin() {
        var line = "gateway --health-check none --admin 127.0.0.1:0 --listen 127.0.0.1:0 --to 127.0.0.1:1";
        var privateFiles = "mount -t tmpfs none $0/t && ";

        var hidden = await(withOwnMounts(privateFiles + script(OWNER, line)), " started;");

        assertThat(hidden.output()).contains("usher login").doesNotContain("usher status", "usher console");
    }

    private JavaProcess withOwnMounts(String script) {
        return start("exec unshare --mount sh -c '" + script + "' $0");
    }

    private void aSecondGatewayMustBeChosenUntilItHasAUser(JavaProcess other, int adminPort) throws IOException {
        var yaml = """
                version: 1
                admin: {address: "127.0.0.1:%d"%s}
                listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: main}}]
                clusters: [{name: main, directors: ["127.0.0.1:1"], health: {check: none}}]
                """;
        var file = Files.writeString(temporary.resolve("usher.yaml"), yaml.formatted(adminPort, ""));
        shell("chmod a+r $0/t/usher.yaml");
        var gateway = await(usher(OWNER, "gateway " + file), " started;");
        var choice = "--url http://127.0.0.1:" + adminPort;

        assertThat(gateway.output()).doesNotContainIgnoringCase("warn");
        assertThat(run(OWNER, "get directors", 2))
                .contains("Which one?", choice, "process " + other.pid(), "its own admin.address");
        assertThat(run(OWNER, "undrain 127.0.0.1:1 " + choice, 0)).contains("takes requests again");

        var hash = Argon2.hash("secret", new PasswordHash.Cost(8, 1, 1), new Random(1))
                .reveal();
        var user = ", users: [{email: a@example.com, permissions: [CLUSTER_READ], password_hash: '" + hash + "'}]";
        Files.writeString(file, yaml.formatted(adminPort, user));
        Eventually.holds(
                "the socket is gone",
                LIMIT,
                () -> Stream.of(Objects.requireNonNull(temporary.toFile().list()))
                        .noneMatch(name -> name.startsWith("usher-" + gateway.pid() + "-")));
    }

    private static JavaProcess await(JavaProcess process, String text) {
        Eventually.holds(text, LIMIT, () -> !process.alive() || process.output().contains(text));
        assertThat(process.output()).contains(text);
        return process;
    }

    private String run(int user, String line, int exitCode) {
        var command = usher(user, line);
        assertThat(command.exitCode(60)).as(command.output()).isEqualTo(exitCode);
        return command.output();
    }

    private JavaProcess usher(int user, String line) {
        return start(script(user, line));
    }

    private static String script(int user, String line) {
        return "cd $0 && ulimit -n 1024 && exec env -i USHER_WARM_UP=false " + as(user) + " "
                + System.getProperty("java.home")
                + "/bin/java @jvm.options -XX:TieredStopAtLevel=1 -Xmx192m -Djava.io.tmpdir=$0/t -jar usher.jar "
                + line;
    }

    private static String as(int user) {
        return "setpriv --clear-groups --reuid=" + user + " --regid=" + user;
    }

    private void shell(String script) {
        var shell = start(script);
        assertThat(shell.exitCode(60)).as(shell.output()).isZero();
    }

    private JavaProcess start(String script) {
        var log = folder.resolve(started.size() + ".log");
        started.add(JavaProcess.startCommand(log, List.of("sh", "-c", script, folder.toString())));
        return started.getLast();
    }
}
