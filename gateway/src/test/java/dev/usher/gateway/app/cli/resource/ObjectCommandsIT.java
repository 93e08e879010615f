package dev.usher.gateway.app.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import dev.usher.gateway.core.model.TokenValue;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("soak")
class ObjectCommandsIT extends CommandFixture {

    ObjectCommandsIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aNewPoolCountsAsRoutedBeforeTheDataPlaneHasIt() {
        estate.routeTo(folder, "{cluster_of: token, service: http}");
        var create = "create pool %s --directors 127.0.0.1:%d --require-tokens --health-service %s";

        assertThat(run(create.formatted("web", 81, "http")).failed(0)).doesNotContain("No listener");
        assertThat(run(create.formatted("logs", 82, "syslog")).failed(0)).contains("routes to cluster logs");
    }

    @Test
    void createsFiltersAndDescribes() {
        IntStream.rangeClosed(1, 3)
                .forEach(n -> run("create director n-" + n + " --service http=80 --address 10.0.0." + n)
                        .ok());
        assertThat(run("create cluster north --directors n-1,n-2,n-3 --allow 10.0.0.0/8 --require-tokens"
                                + " --health-path /up")
                        .failed(0))
                .contains("No listener of this gateway routes to cluster north");
        assertThat(run("describe clusters").failed(0))
                .contains("routes to cluster north")
                .doesNotContain("eu-west");
        run("create device fw --type firewall --cluster north").ok();
        assertThat(run("create token branch --cluster north").ok().strip()).matches(TokenValue::wellFormed);

        assertThat(run("describe cluster north").ok())
                .contains("REASON", "FAILED 15M", "n-3", "branch", "firewall", "10.0.0.0/8", "CreatedCluster")
                .containsPattern("health.path +/up")
                .containsPattern("tls.enabled +true")
                .containsPattern("tokens.enabled +true");
        Stream.of("director n-1", "device fw", "token branch")
                .forEach(object -> assertThat(run("describe " + object).ok()).contains("north"));
        assertThat(run("get director --cluster north --type managed").ok()).hasLineCount(4);
        assertThat(run("get directors n-1 alone").ok()).hasLineCount(3);
        assertThat(run("get activity --user secret@example.com --search fw --since 36500d")
                        .ok())
                .hasLineCount(2);
        assertThat(run("download-config made").ok()).contains("d-3");
    }

    @Test
    void mistakesSpeakOfFlags() {
        assertThat(run("create cluster ab --directors alone,none --allow x --port 0")
                        .failed(1))
                .contains("NAME: ab (", "--directors: 2 (", "--directors: none (", "--allow: x", "--port: 0 (");
        assertThat(run("create device a --type b --director d-1").failed(1)).contains("(expected: --cluster made");
        assertThat(run("create token a --clustr b").failed(2))
                .isEqualTo("--clustr: unknown flag\nDid you mean --cluster? See 'usher create token --help'.\n");
        assertThat(run("create token x --cluster mian").failed(1)).startsWith("There is no cluster named mian.");
        assertThat(run("edit director d-1").failed(1)).contains("'usher edit cluster made'");
        assertThat(run("create cluster abc --directors alone --health-check ping")
                        .failed(1))
                .contains("--health-check: \"ping\" (");
        assertThat(run("rollout start made !").failed(1)).startsWith("VERSION: ");
        assertThat(run("get roofs").failed(2)).startsWith("KIND: roofs (");
        Stream.of("create devise", "context lst", "aply", "get devices --attention", "delete device", "edit token a b")
                .forEach(line -> assertThat(run(line).failed(2)).hasLineCount(2));
    }

    @Test
    void deleteChecksAllThenAsks() {
        assertThat(run("delete director alone d-1 --yes").failed(1)).contains("director_in_cluster");
        assertThat(run("delete director alone").failed(1)).contains("[y/N]", "--yes");
        assertThat(run("delete director alone", "y\n").ok()).isEqualTo("director alone deleted\n");
        run("get director alone").failed(1);

        run("create token old --cluster made").ok();
        assertThat(run("delete token old -y").failed(1)).contains("--cluster");
        assertThat(run("delete token old -y --cluster made").ok()).startsWith("token made/old is revoked");
    }

    @Test
    void aRevocationNamesAllClustersOfTheToken() {
        run("create pool metrics --directors 127.0.0.1:81 --require-tokens").failed(0);
        run("create token both --cluster made --also-in metrics --attribute tenant=shop")
                .failed(0);

        assertThat(run("get tokens").ok()).containsPattern("shop +metrics");
        assertThat(run("delete token both --cluster metrics").failed(1)).contains("made/both (also in metrics)");
        assertThat(run("delete token both --cluster metrics -y").ok())
                .startsWith("token made/both (also in metrics) is revoked");
    }

    @Test
    void deleteKeepsAnObjectCreatedAgainDuringTheQuestion() {
        run("create device fw --type old").ok();
        var answer = new ByteArrayInputStream(new byte[] {'y', '\n'}) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                run("delete device fw --yes").ok();
                run("create device fw --type theirs").ok();
                return super.read(buffer, offset, length);
            }
        };

        assertThat(run("delete device fw", answer).failed(1)).contains("created again");
        assertThat(run("get device fw").ok()).contains("theirs");
    }

    @Test
    void watchPrintsOnlyWhatChanges() {
        var steps = List.of("create device a --type one", "version", "create device b --type two", "delete device a -y")
                .iterator();
        sleeper = _ -> {
            if (!steps.hasNext()) {
                throw new InterruptedException();
            }
            run(steps.next()).ok();
        };

        var result = run("get devices --watch");

        assertThat(result.out()).hasLineCount(3).containsSubsequence("NAME", "one", "two");
        assertThat(result.err()).startsWith("device a is no longer listed");
    }

    @Test
    void waitEndsWithTheStateOrSaysWhatIsMissing() {
        assertThat(run("wait cluster eu-west --for connected --timeout 1s").failed(1))
                .contains("after 1s: director-1 is not_connected");
        assertThat(run("wait director alone --timeout 0s").failed(1))
                .contains("alone is never_connected (Its sidecar has never connected.)");
        sleeper = _ -> connect("alone");
        assertThat(run("wait director alone --for connected").failed(0)).isEqualTo("director alone is connected\n");
    }

    @Test
    void completesVerbsFlagsAndNames() {
        assertThat(run("--complete desc").ok()).isEqualTo("describe\n");
        assertThat(run("--complete create cluster a --req").ok()).isEqualTo("--require-tokens\n");
        assertThat(run("--complete get -o json clusters ").ok()).isEqualTo("eu-west\nmade\n");
        assertThat(run("--complete create cluster a --directors=d-1,al").ok()).isEqualTo("--directors=d-1,alone\n");
        assertThat(run("--complete apply -f ").ok()).isEmpty();
    }

    /// Types into an interactive shell on a pseudo terminal.
    @ParameterizedTest
    @CsvSource({"bash, bash --norc, true", "zsh, zsh -f, autoload compinit; compinit -uD"})
    void theTabKeyCompletesInARealShell(String shell, String start, String setup) throws Exception {
        Files.writeString(
                folder.resolve("setup"),
                setup + "\n" + run("completion " + shell).ok() + """
    usher() {
      if [ "$1" = --complete ]; then "$JAVA" -XX:TieredStopAtLevel=1 dev.usher.gateway.app.Usher "$@"
      else echo "$@" >typed; exit; fi
    }
    """);
        var builder = new ProcessBuilder("zsh", "-fc", """
    zmodload zsh/zpty
    zpty shell $0
    zpty -w shell $'source ./setup\\nusher get devices --cluster=ma\\t'
    zpty -r shell >screen
    """, start).directory(folder.toFile());
        builder.environment().putAll(environment);
        builder.environment()
                .putAll(Map.of(
                        "JAVA",
                        System.getProperty("java.home") + "/bin/java",
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "HOME",
                        folder.toString(),
                        "TERM",
                        "xterm"));

        var process = builder.start();

        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroy();
        }
        assertThat(folder.resolve("typed")).hasContent("get devices --cluster=made");
    }

    @Test
    void withoutSetupCommandsTheShellFailsWithTheReason() throws Exception {
        var hostile = JsonObject.of("setup", JsonObject.of("problem", "it's $(exit)"));
        var script = run("create director new").ok() + CreateCommand.failingCommands(hostile);
        var errors = folder.resolve("errors");

        var shell = new ProcessBuilder("sh", "-c", script)
                .redirectError(errors.toFile())
                .start();

        assertThat(shell.waitFor()).isOne();
        assertThat(errors).content().contains("no control channel", "it's $(exit)");
    }

    @Test
    void aHostileGatewayCausesOnePrintableLine(Vertx vertx) throws Exception {
        var body = new AtomicReference<>("{}");
        var server = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(body.get()))
                .listen(0, "127.0.0.1")
                .await(1, TimeUnit.MINUTES);
        environment.put("USHER_ADMIN_URL", "http://127.0.0.1:" + server.actualPort());

        Stream.of("export", "export device a", "drain a", "undrain a")
                .forEach(line -> assertThat(run(line).failed(1)).matches("[ -~]+\n"));
        body.set("{\"items\": [{\"name\": \"\\u001b\2332J\"}]}");
        Stream.of("get directors", "export", "download-config a")
                .forEach(line -> assertThat(run(line).failed(1)).matches("[ -~]+\n"));
        body.set("{\"name\": \"a\", \"type\": \"\2332J\"}");
        assertThat(run("export device a").ok()).contains("type: \"\\x9b2J\"");
    }
}
