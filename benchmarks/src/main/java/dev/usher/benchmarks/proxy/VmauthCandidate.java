package dev.usher.benchmarks.proxy;

import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.CoreAssignment;
import dev.usher.benchmarks.process.HeldPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;

/// Starts vmauth with a TLS listener, and with a user for each token.
///
/// vmauth does less work than Usher: its open-source build checks no source address, writes no access log and
/// probes no backend. It sets a constant request id.
public final class VmauthCandidate {

    private VmauthCandidate() {}

    /// Starts vmauth for a comparison of CPU time. Its garbage collector runs less often than by default, which
    /// saves CPU time and costs memory.
    public static Candidate start(SharedInputs inputs, String name) throws IOException {
        return start(inputs, name, "GOGC=400");
    }

    /// Starts vmauth with the default settings of its garbage collector, for a comparison of memory.
    public static Candidate startWithDefaultMemory(SharedInputs inputs, String name) throws IOException {
        return start(inputs, name, "--unset=GOGC");
    }

    private static Candidate start(SharedInputs inputs, String name, String environment) throws IOException {
        int port = HeldPorts.reserve(1).getFirst();
        var users = Files.writeString(inputs.folder().resolve(name + ".yaml"), users(inputs));
        var command = List.of(
                "env",
                environment,
                "vmauth",
                "-auth.config=" + users,
                "-httpListenAddr=127.0.0.1:" + port,
                "-tls",
                "-tlsMinVersion=TLS13",
                "-tlsCertFile=" + inputs.certificate(),
                "-tlsKeyFile=" + inputs.privateKey(),
                "-loggerLevel=ERROR",
                // The measured connections must stay open, and no request may be refused.
                "-http.connTimeout=0",
                "-http.idleConnTimeout=1h",
                "-maxConcurrentRequests=10000",
                "-maxConcurrentPerUserRequests=10000",
                "-maxIdleConnsPerBackend=1024",
                // Usher neither compresses responses nor repeats these requests.
                "-http.disableResponseCompression",
                "-maxRequestBodySizeToRetry=0");
        return new Candidate(name, ChildProcess.start(inputs.folder(), name, CoreAssignment.PROXY, command), 0, port);
    }

    private static String users(SharedInputs inputs) {
        var backends = inputs.directorPorts().stream()
                .map(port -> "'http://127.0.0.1:%d'".formatted(port))
                .toList();
        return inputs.tokens().stream()
                .map(token -> """
                        - bearer_token: '%s'
                          url_prefix: %s
                          headers: ['Authorization:', 'X-Forwarded-Proto: https', 'X-Request-Id: constant']
                        """.formatted(token, backends))
                .collect(Collectors.joining("", "users:\n", ""));
    }
}
