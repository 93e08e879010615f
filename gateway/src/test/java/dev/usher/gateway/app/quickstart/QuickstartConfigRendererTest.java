package dev.usher.gateway.app.quickstart;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.ClusterRules;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.cluster.rules.DirectorRules;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.membership.config.SidecarSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickstartConfigRendererTest {

    private static final QuickstartUser USER = QuickstartUser.generate(new SecureRandom());
    private static final TokenValue API_TOKEN = TokenValue.generate(new Random(7));

    @TempDir
    private Path temporaryFolder;

    @Test
    void theGatewayConfigurationIsValidWithShiftedPorts() throws Exception {
        var directory = newDirectory();
        Files.writeString(
                directory.gatewayConfigFile(),
                new QuickstartConfigRenderer(directory, new QuickstartPorts(1000), true, API_TOKEN, USER)
                        .gatewayYaml());

        var loaded = GatewayConfiguration.load(directory.gatewayConfigFile());

        var configuration = loaded.value();
        assertThat(loaded.warnings()).isEmpty();
        assertThat(configuration.listeners())
                .extracting(listener -> listener.address().toString())
                .containsExactly(
                        "127.0.0.1:9443",
                        "127.0.0.1:9080",
                        "[::1]:9443",
                        "[::1]:9080",
                        "127.0.0.1:6514",
                        "127.0.0.1:6514");
        assertThat(configuration.listeners()).allSatisfy(listener -> {
            assertThat(listener.routes().getFirst().clusterOf()).isNotNull();
            assertThat(listener.routes().getLast().cluster()).hasToString("quickstart");
        });
        assertThat(configuration.admin().address()).hasToString("127.0.0.1:9480");
        assertThat(requireNonNull(configuration.control()).address()).hasToString("127.0.0.1:9482");
        assertThat(requireNonNull(configuration.store()).databaseLocation())
                .isEqualTo(new DatabaseLocation.Sqlite(directory.databaseFile()));
        assertThat(configuration.clusters()).isEmpty();
        assertThat(configuration.admin().apiTokens().getFirst().digest()).isEqualTo(API_TOKEN.digest());
    }

    @Test
    void theSidecarConfigurationsAreValid() throws Exception {
        var directory = newDirectory();
        for (var number = 1; number <= QuickstartPorts.DIRECTOR_COUNT; number++) {
            var file = new QuickstartConfigRenderer(directory, new QuickstartPorts(0), false, API_TOKEN, USER)
                    .sidecarYaml(number, "usher_enrol_x");
            Files.writeString(directory.sidecarConfigFile(number), file);

            var loaded = SidecarSettings.read(directory.sidecarConfigFile(number));

            assertThat(loaded.warnings()).isEmpty();
            assertThat(loaded.value().director()).isEqualTo("director-" + number);
            assertThat(loaded.value().dataDir()).isEqualTo(directory.sidecarStateDirectory());
        }
    }

    @Test
    void theApiRequestBodiesAreValid() throws Exception {
        var renderer = new QuickstartConfigRenderer(newDirectory(), new QuickstartPorts(1000), true, API_TOKEN, USER);

        var cluster = ConfigReader.parseJson(
                renderer.clusterJson().encode(),
                section -> ClusterRules.readNew(
                        section,
                        new ValidationContext(
                                List.of(), List.of(), List.of(), DeclaredClustersAndListeners.NONE, _ -> false)));
        var violations = new RuleViolationCollector();
        var context =
                new ValidationContext(List.of(), List.of(), List.of(), DeclaredClustersAndListeners.NONE, _ -> false);
        var director = DirectorRules.create(context, renderer.directorJson(2).encode(), 0, violations);

        assertThat(cluster.mistakes()).isEmpty();
        assertThat(violations.errors()).isEmpty();
        assertThat(requireNonNull(director).port()).isEqualTo(9083);
    }

    @Test
    void theWelcomeFitsATerminalOf80ColumnsAnd24Rows() {
        var directory = new QuickstartDirectory(Path.of("/tmp/usher-quickstart-12345678901234567890"));
        var renderer = new QuickstartConfigRenderer(directory, new QuickstartPorts(0), true, API_TOKEN, USER);

        var welcome = renderer.welcomeMessage(API_TOKEN.reveal(), 10);

        int rows = welcome.lines().mapToInt(line -> 1 + line.length() / 80).sum();
        assertThat(rows).isLessThan(24);
        assertThat(welcome).contains("/login", "curl ", "Hello by TCP", " status\n", "/examples.txt");
    }

    private QuickstartDirectory newDirectory() throws Exception {
        var directory = QuickstartDirectory.open(temporaryFolder.resolve("a \"quoted\" name"));
        Files.writeString(directory.authorityCertificateFile(), "");
        Files.writeString(directory.certificateFile(), "");
        Files.writeString(directory.keyFile(), "");
        return directory;
    }
}
