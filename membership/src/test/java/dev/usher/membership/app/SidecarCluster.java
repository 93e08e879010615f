package dev.usher.membership.app;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Runs three Directors in the test process and a sidecar process for each, all on one address. The
/// sidecars log to `target/sidecars`.
public final class SidecarCluster implements AutoCloseable {

    private static final int SIZE = 3;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /// Transport security between the sidecars: none, one key for all, or a certificate each, issued by an
    /// authority.
    public enum Tls {
        NONE,
        SHARED_KEYS,
        OWN_KEYS
    }

    private final Path folder;
    private final Host host;
    private final String name;
    private final Tls tls;
    private final TestMeshAuthority authority = new TestMeshAuthority();
    private final MeshCredentials sharedKeys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
    private final List<Integer> ports = new ArrayList<>();
    private final List<Integer> directorPorts = new ArrayList<>();
    private final Map<Integer, HttpServer> directors = new HashMap<>();
    private final Map<Integer, Process> sidecars = new HashMap<>();

    private SidecarCluster(Path folder, String name, Tls tls, Host host) {
        this.host = host;
        this.folder = folder;
        this.name = name;
        this.tls = tls;
    }

    /// @param command prefix of the sidecars' command line, as in `ip netns exec NAME`
    /// @param address the address of all sidecars there
    public record Host(List<String> command, String address) {}

    public static SidecarCluster prepare(Path folder) throws IOException {
        return prepare(folder, "it", Tls.NONE);
    }

    public static SidecarCluster prepare(Path folder, String name, Tls tls) throws IOException {
        return prepare(folder, name, tls, new Host(List.of(), "127.0.0.1"));
    }

    public static SidecarCluster prepare(Path folder, String name, Tls tls, Host host) throws IOException {
        var cluster = new SidecarCluster(folder, name, tls, host);
        for (int number = 1; number <= SIZE; number++) {
            cluster.directorPorts.add(FreePorts.reserveConsecutive(1));
            cluster.startDirector(number);
            cluster.ports.add(FreePorts.reserveConsecutive(2));
        }
        for (int number = 1; number <= SIZE; number++) {
            Files.writeString(cluster.configurationFile(number), cluster.configuration(number));
        }
        return cluster;
    }

    public int directorPort(int number) {
        return directorPorts.get(number - 1);
    }

    void startDirector(int number) {
        try {
            var server = HttpServer.create(new InetSocketAddress(LOOPBACK, directorPort(number)), 16);
            server.createContext("/health", exchange -> {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            server.start();
            directors.put(number, server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void stopDirector(int number) {
        var server = directors.remove(number);
        if (server != null) {
            server.stop(0);
            FreePorts.awaitTcpClosed(directorPort(number));
        }
    }

    public void start(int number) throws IOException {
        var log = Files.createDirectories(Path.of("target", "sidecars")).resolve(name + "-director-" + number + ".log");
        var options = Path.of("../gateway/bin/jvm.options").toAbsolutePath().normalize();
        var command = new ArrayList<>(host.command());
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + options,
                "-Xmx48m",
                "-Xss256k",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SidecarMain.class.getName(),
                configurationFile(number).toString(),
                "--director",
                "director-" + number));
        sidecars.put(
                number,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start());
    }

    public Process sidecar(int number) {
        var process = sidecars.get(number);
        if (process == null) {
            throw new IllegalArgumentException("sidecar " + number + " (expected: one that was started)");
        }
        return process;
    }

    public String name() {
        return name;
    }

    /// Name, address and coordination port of each sidecar.
    public List<SidecarMeshAddress> peers() {
        return IntStream.rangeClosed(1, SIZE)
                .mapToObj(number -> new SidecarMeshAddress("director-" + number, host.address(), ports.get(number - 1)))
                .toList();
    }

    /// The transport security of a gateway that connects to this cluster.
    public SidecarToSidecarEncryption gatewaySecurity() {
        return switch (tls) {
            case NONE -> new SidecarToSidecarEncryption.Plaintext();
            case SHARED_KEYS -> new SidecarToSidecarEncryption.MutualTls(sharedKeys);
            case OWN_KEYS -> new SidecarToSidecarEncryption.MutualTls(authority.gateway(name, "gateway-1"));
        };
    }

    /// The mesh keys of a sidecar.
    public MeshCredentials keys(int number) {
        return tls == Tls.SHARED_KEYS ? sharedKeys : authority.director(name, "director-" + number);
    }

    List<String> clientAddresses() {
        return ports.stream().map(port -> "127.0.0.1:" + (port + 1)).toList();
    }

    @Override
    public void close() {
        sidecars.values().forEach(Process::destroyForcibly);
        sidecars.values().forEach(process -> process.onExit().join());
        List.copyOf(directors.keySet()).forEach(this::stopDirector);
    }

    private Path configurationFile(int number) {
        return folder.resolve(name + "-" + number + ".yaml");
    }

    private String configuration(int self) throws IOException {
        var yaml = new StringBuilder("version: 1\ndata_dir: data-" + name + "\ncluster:\n  name: " + name + "\n"
                + tls(self) + "  directors:\n");
        IntStream.rangeClosed(1, SIZE)
                .mapToObj(number -> "    - {name: director-%d, address: %s, port: %d, services: {http: %d}}%n"
                        .formatted(number, host.address(), ports.get(number - 1), directorPort(number)))
                .forEach(yaml::append);
        return yaml
                + "probe: {service: http, interval: 200ms, timeout: 500ms}\nversion_of_director: {version: \"2.5.0\"}\n";
    }

    private String tls(int self) throws IOException {
        if (tls == Tls.NONE) {
            return "";
        }
        var keys = keys(self);
        var fileName = name + "-" + self;
        Files.writeString(
                folder.resolve(fileName + ".crt"),
                TestMeshAuthority.pem(keys.chain().getFirst()));
        Files.writeString(folder.resolve(fileName + ".key"), TestMeshAuthority.pem(keys.key()));
        Files.writeString(folder.resolve(fileName + ".ca"), TestMeshAuthority.pem(authority.certificate()));
        return "  tls: {enabled: true, certificate: \"${file:%s.crt}\", private_key: \"${file:%s.key}\"%s}\n"
                .formatted(fileName, fileName, tls == Tls.OWN_KEYS ? ", ca: \"${file:" + fileName + ".ca}\"" : "");
    }
}
