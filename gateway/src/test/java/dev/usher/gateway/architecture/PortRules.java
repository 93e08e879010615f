package dev.usher.gateway.architecture;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the ways in which tests and benchmarks choose a port that the kernel does not hold for them. It reads the
/// text of one file, and does not follow a number through variables.
final class PortRules {

    private static final String EXPECTED = " (expected: port 0 of a socket that stays open, or a port of FreePorts)";
    private static final String OPEN =
            "(?:new (?:ServerSocket|DatagramSocket|UdpPeer)|create\\w*Socket|\\.bind|\\.listen"
                    + "|Https?Server\\.create|ServerBuilder\\.for\\w+)\\(";

    /// From the start of a call to its port, which comes first or after a host.
    private static final String TO_PORT = "\\s*(?:new InetSocketAddress\\(\\s*)?"
            + "(?:(?:\"[^\"]*\"|[A-Z_]*(?:LOOPBACK|HOST)|InetAddress\\.\\w+\\([^()]*\\)),\\s*)?";

    private static final String OWN_PORT =
            "(?:getLocalPort\\(\\)|actualPort\\(\\)|get(?:Local)?Address\\(\\)\\)?\\.getPort\\(\\))";
    private static final Pattern FIXED = Pattern.compile(OPEN + TO_PORT + "[1-9][0-9_]*\\s*[,)]");
    private static final Pattern CONFIGURED =
            Pattern.compile("address: [\\\\\"']*(?:127[.0-9]+|0\\.0\\.0\\.0|localhost|\\[::1?]):[1-9][0-9]{3,4}\\b");
    private static final Pattern BOUND_AGAIN = Pattern.compile(OPEN + TO_PORT + "\\w+\\." + OWN_PORT);

    /// The port is the last thing that is taken from a socket before it is closed.
    private static final Pattern RELEASED = Pattern.compile(
            "try \\(\\w+ (\\w+) =[^{]*\\{[^{}]*?(?:return|\\w =|\\.add\\()[^;{}]*\\b\\1\\." + OWN_PORT + "\\)?;\\s*}"
                    + "|= (\\w+)\\." + OWN_PORT + ";\\s*\\2\\.(?:close|stop)\\("
                    + "|Socket::getLocalPort");

    private PortRules() {}

    static List<String> violations(Path file, String text) {
        var name = file.toString().replace('\\', '/');
        boolean applies = name.contains("src/test/") || name.contains("benchmarks/src/");
        // Tests in estate/net have network namespaces of their own, and the other two files consist of examples.
        if (!applies || name.contains("/estate/net/") || name.matches(".*/PortRules(Test)?\\.java")) {
            return List.of();
        }
        // A unit test only parses its configuration.
        var configured = name.endsWith("Test.java")
                ? Stream.<String>empty()
                : find(CONFIGURED, text, "a fixed port in a configuration");
        return Stream.of(
                        find(FIXED, text, "a fixed port"),
                        configured,
                        find(BOUND_AGAIN, text, "binds the port of another socket"),
                        find(RELEASED, text, "keeps the port of a closed socket"))
                .flatMap(found -> found)
                .map(found -> file + ":" + found + EXPECTED)
                .toList();
    }

    private static Stream<String> find(Pattern pattern, String text, String problem) {
        return pattern.matcher(text)
                .results()
                .map(match -> text.substring(0, match.start() + 1).lines().count() + ": " + problem);
    }
}
