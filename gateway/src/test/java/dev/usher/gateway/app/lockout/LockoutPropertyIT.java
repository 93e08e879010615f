package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SeededRuns;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Walks a gateway through random files. Before each, the preview must name exactly the senders that the present file
/// serves and the next one then refuses.
class LockoutPropertyIT {
    private static final Pattern NAMED = Pattern.compile("(?m)^  (127\\.\\S+) ");
    private static final List<String> BLOCKS = List.of("127.1.0.0/16", "127.1.0.0/23", "127.1.2.0/24", "127.1.0.0/29");
    private static final List<String> PATHS = List.of("/a", "/b");

    private final LocalPorts ports = new LocalPorts();
    private final List<Integer> listeners = List.of(ports.findFree(), ports.findFree());
    private final List<TokenValue> tokens = Stream.generate(() -> TokenValue.generate(new SecureRandom()))
            .limit(2)
            .toList();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void thePreviewNamesExactlyWhomTheChangeThenRefuses() throws IOException {
        walk(20);
    }

    @Test
    @Tag("soak")
    void thatHoldsForManyChanges() throws IOException {
        walk(300);
    }

    private void walk(int changes) throws IOException {
        try (var director = StubDirector.answering("d-1")) {
            var first = randomFile(new Random(-1), director.port());
            try (var gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", first)) {
                gateway.awaitReady();
                var head = Files.readString(folder.resolve("gateway.yaml")).replace(first, "");
                var everNamed = new HashSet<String>();

                SeededRuns.forAll(
                        changes,
                        random -> everNamed.addAll(previewAndApply(head + randomFile(random, director.port()))));

                assertThat(everNamed).hasSizeGreaterThan(agents().size() / 2);
            }
        }
    }

    private Set<String> previewAndApply(String yaml) {
        var served = agents().stream().filter(SampleAgent::isServed).toList();
        var next = folder.resolve("next.yaml");
        var own = folder.resolve("gateway.yaml");
        TestCertificates.write(next, yaml);

        var preview = CommandResult.of(Map.of(), "reload", "--dry-run", next.toString())
                .outWithCode(0);
        assertThat(next.toFile().renameTo(own.toFile())).isTrue();
        CommandResult.of(Map.of(), "reload", own.toString()).outWithCode(0);

        var named = NAMED.matcher(preview).results().map(line -> line.group(1)).collect(Collectors.toSet());
        assertThat(served.stream().filter(agent -> !agent.isServed()).map(SampleAgent::address))
                .as(preview + yaml)
                .containsExactlyInAnyOrderElementsOf(named);
        assertThat(preview).doesNotContainPattern("did not judge \\d+ senders?: (?!their cluster is disabled now)");
        return named;
    }

    /// In each of three networks, one for each listener, path and token.
    private List<SampleAgent> agents() {
        var credentials = List.of("", tokens.get(0).reveal(), tokens.get(1).reveal());
        return IntStream.range(0, 36)
                .mapToObj(i -> new SampleAgent(
                        "127.1." + i / 12 + "." + (1 + i % 12),
                        listeners.get(i % 2),
                        PATHS.get(i / 2 % 2),
                        credentials.get(i / 4 % 3)))
                .toList();
    }

    private String randomFile(Random random, int directorPort) {
        var yaml = new StringBuilder("listeners:\n");
        int count = random.nextInt(5) == 0 ? 1 : 2;
        for (int i = 0; i < count; i++) {
            yaml.append("""
                      - name: in-%d
                        address: 127.0.0.1:%d
                        token: %s
                        routes:
                          - {match: {path_prefix: /a}, target: {cluster: pool-%d, service: http}}
                          - {match: {source: %s}, target: {cluster: pool-%d, service: http}}
                    """.formatted(
                            i,
                            listeners.get(i),
                            pick(random, List.of("as_cluster", "as_cluster", "required", "not_required")),
                            random.nextInt(2),
                            pick(random, BLOCKS),
                            random.nextInt(2)));
        }
        return yaml + "clusters:\n" + randomCluster(random, 0, directorPort) + randomCluster(random, 1, directorPort);
    }

    private String randomCluster(Random random, int number, int directorPort) {
        var scopes = List.of("", "", ", listeners: [in-0]", ", sources: [" + pick(random, BLOCKS) + "]");
        var list = pick(random, List.of(List.of(0), List.of(1), List.of(0, 1))).stream()
                .map(i -> "{name: t-%d, expires: unlimited, digest: '%s'%s}"
                        .formatted(i, tokens.get(i).digest(), pick(random, scopes)))
                .toList();
        return """
                  - name: pool-%d
                    type: pool
                    enabled: %s
                    health: {check: none}
                    directors: [{name: d-%d, address: 127.0.0.1, services: {http: %d}}]
                    access:
                      restriction: {enabled: %s, sources: [%s]}
                      deny: [127.1.%d.%d/30]
                      tokens: {enabled: %s, list: %s}
                """.formatted(
                        number,
                        random.nextInt(7) > 0,
                        number,
                        directorPort,
                        random.nextBoolean(),
                        pick(random, BLOCKS),
                        random.nextInt(4),
                        4 * random.nextInt(3),
                        random.nextBoolean(),
                        list);
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
