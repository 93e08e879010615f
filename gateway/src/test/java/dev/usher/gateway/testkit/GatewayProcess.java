package dev.usher.gateway.testkit;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenValue;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs `usher gateway` as a child process. Its configuration, its log `gateway.log` and its access log
/// `access.json` are in one folder.
public final class GatewayProcess implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final AdminApi adminApi;
    private final TokenValue token;
    private final Map<String, String> environment;
    private final JavaProcess process;

    private GatewayProcess(
            Path folder, AdminApi adminApi, TokenValue token, Map<String, String> environment, String... options) {
        this.environment = environment;
        this.folder = folder;
        this.adminApi = adminApi;
        this.token = token;
        var arguments = new ArrayList<>(
                List.of("gateway", folder.resolve("gateway.yaml").toString()));
        arguments.addAll(List.of(options));
        // The heap with which a gateway would choose that many event loops.
        var flags = List.of(
                "-Xmx" + Math.max(192, 32 * SeededEventLoops.count()) + "m", "-Dio.netty.leakDetection.level=advanced");
        this.process = JavaProcess.start(
                folder.resolve("gateway.log"), flags, environment, Usher.class, arguments.toArray(String[]::new));
    }

    /// Starts a gateway without waiting until it is ready.
    ///
    /// @param shutdown the configuration's `shutdown` section, as in `{ready_delay: 0s}`
    /// @param yaml the configuration's listeners and clusters
    public static GatewayProcess start(Path folder, LocalPorts ports, String shutdown, String yaml) {
        return startNamed("it", folder, ports, shutdown, yaml);
    }

    /// The same with a given gateway name, for tests with several gateways.
    public static GatewayProcess startNamed(String name, Path folder, LocalPorts ports, String shutdown, String yaml) {
        return startNamed(name, folder, ports, shutdown, yaml, Map.of());
    }

    /// The same with additional environment variables.
    public static GatewayProcess startNamed(
            String name, Path folder, LocalPorts ports, String shutdown, String yaml, Map<String, String> environment) {
        var token = TokenValue.generate(new SecureRandom());
        int port = ports.findFree();
        TestCertificates.write(folder.resolve("gateway.yaml"), """
                version: 1
                gateway: {name: %s, event_loops: %d, shutdown: %s}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - {name: it, email: it@example.com, digest: "%s", permissions: [%s]}
                log: {access: {format: json, file: access.json}}
                %s""".formatted(
                        name,
                        SeededEventLoops.count(),
                        shutdown,
                        port,
                        token.digest(),
                        Stream.of(Permission.values()).map(Enum::name).collect(Collectors.joining(", ")),
                        yaml));
        return new GatewayProcess(folder, new AdminApi(port, token.reveal()), token, environment);
    }

    /// Waits until the gateway is ready.
    public GatewayProcess awaitReady() {
        try {
            Eventually.holds("the gateway is ready", START_TIMEOUT, () -> {
                if (!process.alive()) {
                    throw new AssertionError("the gateway ended");
                }
                return adminApi.ready();
            });
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    timeout.getMessage() + "\n" + adminApi.readiness() + "\n" + process.output(), timeout);
        }
        return this;
    }

    /// Starts a process with the same file and the same [#adminApi], and waits until it has taken over.
    public GatewayProcess takeOver() {
        var successor = startSuccessor();
        var message = "took over from process " + process.pid();
        Eventually.holds(message, START_TIMEOUT, () -> process.output().contains(message));
        return successor;
    }

    public GatewayProcess startSuccessor() {
        return new GatewayProcess(folder, adminApi, token, environment, "--takeover");
    }

    public AdminApi adminApi() {
        return adminApi;
    }

    public JavaProcess process() {
        return process;
    }

    public Path accessLog() {
        return folder.resolve("access.json");
    }

    /// The variables with which `usher` commands reach this gateway.
    public Map<String, String> commandEnvironment() {
        return Map.of("USHER_ADMIN_URL", adminApi.url(), "USHER_API_TOKEN", token.reveal());
    }

    /// Runs an `usher` command against this gateway, with its API token.
    ///
    /// @return the exit code
    public int runCommand(String... arguments) {

        var output = folder.resolve("usher.log");
        try (var command =
                JavaProcess.start(output, JavaProcess.SMALL_JVM_FLAGS, commandEnvironment(), Usher.class, arguments)) {
            return command.exitCode(30);
        }
    }

    @Override
    public void close() {
        process.close();
        adminApi.close();
    }
}
