package dev.usher.gateway.estate;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The file of a gateway with a SQLite store and listeners for HTTP, syslog and UDP, its three Directors, and all
/// processes that were started with that file. Each has a log of its own. *Confined to the test's thread.*
final class ReplaceableGateway implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(90);

    /// A request for this path is answered once [#release] is called.
    static final String HELD_PATH = "/held";

    private final LocalPorts ports = new LocalPorts();
    final int http = ports.findFree();
    final int syslog = ports.findFree();
    final int admin = ports.findFree();
    final int control = ports.findFree();
    final TokenValue token = TokenValue.generate(new SecureRandom());
    final Queue<String> syslogLines = new ConcurrentLinkedQueue<>();
    final AdminApi api;
    final Path file;

    private final Path folder;
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<StubDirector> httpDirectors = new ArrayList<>();
    private final List<StubDirector> syslogDirectors = new ArrayList<>();
    private final List<UdpPeer> udpDirectors = new ArrayList<>();
    private final List<JavaProcess> processes = new ArrayList<>();

    ReplaceableGateway(Path folder) throws IOException {
        this.folder = folder;
        this.file = folder.resolve("gateway.yaml");
        var apiToken = TokenValue.generate(new SecureRandom());
        this.api = new AdminApi(admin, apiToken.reveal());
        var certificate = new TestCertificates().issue(folder, "control", "127.0.0.1");
        Files.writeString(file, """
                version: 1
                gateway: {name: it, shutdown: {ready_delay: 1s, drain_timeout: 5m}}
                store: {}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - {name: it, email: it@example.com, digest: "%s", permissions: [CLUSTER_READ, CLUSTER_UPDATE]}
                control: {address: "127.0.0.1:%d", tls: {cert_file: "%s", key_file: "%s"}}
                log: {access: {format: json, file: access.json}}
                listeners:
                  - {name: http, address: "0.0.0.0:%d", timeouts: {response: 5m}, routes: [{target: {cluster: main, service: http}}]}
                  - name: syslog
                    protocol: tcp
                    address: 127.0.0.1:%d
                    framing: auto
                    director_framing: lf
                    token: not_required
                    target: {cluster: main, service: syslog}
                  - name: udp
                    protocol: udp
                    address: 127.0.0.1:%7$d
                    token: not_required
                    target: {cluster: main, service: udp}
                clusters:
                  - name: main
                    plaintext: accepted
                    health: {check: tcp, service: http}
                    access:
                      restriction: {enabled: true, sources: [127.0.0.1]}
                      tokens: {enabled: true, list: [{name: agent, digest: "%s", expires: unlimited}]}
                    directors:
                %s
                """.formatted(
                admin,
                apiToken.digest(),
                control,
                certificate.certificate(),
                certificate.key(),
                http,
                syslog,
                token.digest(),
                IntStream.rangeClosed(1, 3).mapToObj(this::startDirector).collect(Collectors.joining("\n"))));
    }

    private String startDirector(int number) {
        var name = "d-" + number;
        httpDirectors.add(StubDirector.scripted(name, connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                if (request.line().contains(HELD_PATH)) {
                    released.await();
                }
                connection.ok(name);
            }
        }));
        syslogDirectors.add(StubDirector.scripted(
                name,
                connection -> new BufferedReader(
                                new InputStreamReader(connection.socket().getInputStream(), US_ASCII))
                        .lines()
                        .forEach(syslogLines::add)));
        udpDirectors.add(new UdpPeer());
        return "      - {name: %s, address: 127.0.0.1, port: %d, services: {http: %d, syslog: %d, udp: %d}}"
                .formatted(
                        name,
                        ports.findConsecutive(2),
                        httpDirectors.getLast().port(),
                        syslogDirectors.getLast().port(),
                        udpDirectors.getLast().port());
    }

    /// Starts `usher VERB OPTIONS FILE`, without waiting for it.
    ///
    /// @param prefix a command that replaces itself by the JVM
    JavaProcess start(List<String> prefix, String... verbAndOptions) {
        var arguments = Stream.concat(Stream.of(verbAndOptions), Stream.of(file.toString()))
                .toArray(String[]::new);
        var log = folder.resolve("process-" + processes.size() + ".log");
        processes.add(JavaProcess.startWithPrefix(prefix, log, List.of("-Xmx192m"), Usher.class, arguments));
        return processes.getLast();
    }

    JavaProcess start(String... verbAndOptions) {
        return start(List.of(), verbAndOptions);
    }

    /// Starts the gateway of a release; returns once it serves.
    JavaProcess start(Release release) {
        var log = folder.resolve("process-" + processes.size() + ".log");
        processes.add(release.start(log, List.of("-Xmx192m"), "gateway", file.toString()));
        return awaitServing(processes.getLast());
    }

    /// Starts a gateway, which replaces the running one if there is one; returns once it serves alone.
    JavaProcess takeOver() {
        return awaitServing(start("gateway", "--takeover"));
    }

    JavaProcess awaitServing(JavaProcess process) {
        Eventually.holds("process " + process.pid() + " serves", LIMIT, () -> {
            assertThat(process.alive()).as(process::output).isTrue();
            return servingPid() == process.pid() && api.ready();
        });
        return process;
    }

    /// The process that has the command socket; 0 for none.
    long servingPid() {
        try {
            return new CommandSocketClient(commandSocket()).status().pid();
        } catch (IOException _) {
            return 0;
        }
    }

    Path commandSocket() {
        return folder.resolve("data/it.sock");
    }

    void edit(String text, String replacement) throws IOException {
        assertThat(file).content().contains(text);
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }

    /// Sends a request with the token.
    RawClient send(RawClient client, String path) throws IOException {
        return client.send("POST " + path + " HTTP/1.1\r\nHost: it\r\nAuthorization: Bearer " + token.reveal()
                + "\r\nContent-Length: 0\r\n\r\n");
    }

    /// The status of a request on a new connection.
    int post(int port) throws IOException {
        try (var client = RawClient.connect(port)) {
            return send(client, "/").reply().status();
        }
    }

    /// Returns once a Director has the request, which it does not answer before [#release].
    RawClient holdRequest() throws IOException {
        long before = heldRequests();
        var client = send(RawClient.connect(http), HELD_PATH);
        Eventually.holds("a Director has the request", LIMIT, () -> heldRequests() > before);
        return client;
    }

    private long heldRequests() {
        return httpDirectors.stream()
                .flatMap(director -> director.received().stream())
                .filter(request -> request.line().contains(HELD_PATH))
                .count();
    }

    void release() {
        released.countDown();
    }

    void closeSyslogDirectors() {
        syslogDirectors.forEach(StubDirector::close);
    }

    /// Makes room: Directors record every request.
    void clearRecords() {
        httpDirectors.forEach(StubDirector::clearRecords);
    }

    List<String> datagrams() {
        return udpDirectors.stream()
                .flatMap(director -> director.texts().stream())
                .toList();
    }

    int freePort() {
        return ports.findFree();
    }

    @Override
    public void close() {
        release();
        processes.forEach(JavaProcess::close);
        httpDirectors.forEach(StubDirector::close);
        syslogDirectors.forEach(StubDirector::close);
        udpDirectors.forEach(UdpPeer::close);
        api.close();
    }
}
