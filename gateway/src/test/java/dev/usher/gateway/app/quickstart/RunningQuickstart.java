package dev.usher.gateway.app.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.QuickstartOffsets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Starts the quickstart with its launcher script, as a user does, and gives tests its processes, the
/// variables of `quickstart.env` and an Agent. *Confined to one thread.*
final class RunningQuickstart implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path dataDirectory;
    private final Path output;
    private final Process supervisor;
    private final int offset;
    private Map<String, String> variables = Map.of();

    private RunningQuickstart(Path dataDirectory, Path output, Process supervisor, int offset) {
        this.dataDirectory = dataDirectory;
        this.output = output;
        this.supervisor = supervisor;
        this.offset = offset;
    }

    /// Starts `launcher` with free ports and waits until `quickstart.env` exists.
    static RunningQuickstart start(Path launcher, Path dataDirectory, Path workingDirectory) throws Exception {
        var offset = QuickstartOffsets.reserve();
        var output = workingDirectory.resolve("output");
        var command = List.of(
                launcher.toString(),
                "quickstart",
                "--port-offset",
                "" + offset,
                "--data-dir",
                dataDirectory.toString());
        Files.createDirectories(dataDirectory);
        try (var watcher = FileSystems.getDefault().newWatchService()) {
            dataDirectory.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            var supervisor = new ProcessBuilder(command)
                    .directory(workingDirectory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            var running = new RunningQuickstart(dataDirectory, output, supervisor, offset);
            while (!Files.exists(dataDirectory.resolve("quickstart.env"))) {
                var key = watcher.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                if (key == null || !supervisor.isAlive()) {
                    running.close();
                    throw new AssertionError("no quickstart.env; output:\n" + Files.readString(output));
                }
                key.pollEvents();
                key.reset();
            }
            running.readEnvironmentFile();
            return running;
        }
    }

    /// Reads `quickstart.env` with a shell.
    void readEnvironmentFile() throws Exception {
        var shell = new ProcessBuilder("bash", "-c", "source \"$1\" && env", "bash", file("quickstart.env"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        var values = new TreeMap<String, String>();
        try (var lines = shell.inputReader()) {
            lines.lines()
                    .filter(line -> line.startsWith("USHER_") && line.contains("="))
                    .forEach(line ->
                            values.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
        }
        variables = values;
    }

    private String file(String name) {
        return dataDirectory.resolve(name).toString();
    }

    Map<String, String> variables() {
        return variables;
    }

    String variable(String name) {
        assertThat(variables).containsKey(name);
        return variables.getOrDefault(name, "");
    }

    ProcessHandle process(String name) {
        return ProcessHandle.of(Long.parseLong(variable("USHER_" + name + "_PID")))
                .orElseThrow();
    }

    List<ProcessHandle> processes() {
        return variables.keySet().stream()
                .filter(name -> name.endsWith("_PID"))
                .map(name -> name.substring("USHER_".length(), name.length() - "_PID".length()))
                .map(this::process)
                .toList();
    }

    Process supervisor() {
        return supervisor;
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What the quickstart has printed, and then the file of examples that it names.
    List<String> instructions() throws IOException {
        Eventually.holds("the commands are printed", TIMEOUT, () -> output().contains("press Ctrl-C"));
        var examples = dataDirectory.toRealPath().resolve("examples.txt");
        assertThat(output()).contains(examples.toString());
        return (output() + Files.readString(examples))
                .lines()
                .map(String::strip)
                .toList();
    }

    /// Runs the command that restarts a process, as a user would, and reads `quickstart.env` again.
    void restart(String name) throws Exception {
        var shell = new ProcessBuilder("bash", "-c", variable("USHER_" + name + "_RESTART"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(shell.waitFor(10, TimeUnit.SECONDS)).isTrue();
        assertThat(shell.exitValue()).isZero();
        readEnvironmentFile();
    }

    /// HTTP client of an Agent that trusts the quickstart's certificate authority.
    HttpClient agent() throws GeneralSecurityException, IOException {
        var trustStore = KeyStore.getInstance("PKCS12");
        trustStore.load(null, null);
        try (var in = Files.newInputStream(Path.of(variable("USHER_CA")))) {
            trustStore.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trustStore);
        var context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(context)
                .build();
    }

    HttpResponse<String> post(HttpClient agent, boolean withToken) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(variable("USHER_AGENT_URL") + "/v1/logs"))
                .timeout(Duration.ofSeconds(20))
                .POST(HttpRequest.BodyPublishers.ofString("{\"event\":1}"));
        if (withToken) {
            request.header("Authorization", "Bearer " + variable("USHER_TOKEN"));
        }
        return agent.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /// Waits until all `processes` have exited, and checks that all ports are free.
    void awaitEnd(List<ProcessHandle> processes) throws Exception {
        for (var process : processes) {
            process.onExit().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(new QuickstartPorts(offset).firstPortInUse()).isNull();
        assertThat(QuickstartPorts.isFree(InetAddress.ofLiteral("::1"), new QuickstartPorts(offset).https())
                        || !QuickstartPorts.isFree(InetAddress.ofLiteral("::1"), 0))
                .isTrue();
    }

    @Override
    public void close() {
        supervisor.destroy();
        supervisor.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
