package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.InMemoryLoginSessions;
import dev.usher.gateway.control.authentication.LoginAuthenticator;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.ListenerDevices;
import dev.usher.gateway.testkit.FixedOverview;
import dev.usher.membership.protocol.proto.Status;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs commands against a management API with a store, users, and the API token `secret`.
@ExtendWith(VertxExtension.class)
public abstract class CommandFixture {

    public final FakeTicker time = new FakeTicker();
    public final Map<String, String> environment = new HashMap<>();
    private final ClusterStateTracker states = new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
    public final FixedOverview incidentSource = new FixedOverview();
    public final Path folder;
    public final StoredTestEstate estate;
    public CommandEnvironment.Sleeper sleeper = time::advance;
    public FakeTicker commandTime = time;
    public String url = "";
    public volatile List<ListenerDevices> devices = List.of();

    public @Nullable Store sharedStore;

    public record Result(int code, String out, String err) {

        /// Standard output of a command that must have succeeded.
        public String ok() {
            assertThat(code).as(err).isZero();
            return out;
        }

        /// Standard error of a command that must have ended with this code.
        public String failed(int expected) {
            assertThat(code).as(out + err).isEqualTo(expected);
            return err;
        }
    }

    public CommandFixture(Path folder) {
        this.folder = folder;
        estate = new StoredTestEstate(folder).withSampleCluster();
    }

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        var sessions =
                new InMemoryLoginSessions(new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12)), time);
        var dependencies = TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", time.epochMillis()),
                states,
                new SnapshotHolder(),
                List::of,
                new AuthenticationDependencies(
                        new ApiTokenAuthenticator(
                                List.of(TestOperators.apiToken("secret", Set.of(Permission.values())))),
                        new LoginAuthenticator(TestOperators.accounts(), sessions),
                        IpAllowList.of(List.of())),
                estate.storeDependencies(),
                estate::declarations,
                () -> "",
                List.of(),
                time);
        dependencies.incidents().observe(incidentSource);
        var server = AdminServer.deploy(
                        vertx,
                        AdminServerBinding.plainHttp("127.0.0.1", 0),
                        null,
                        TestApiDependencies.withDevices(dependencies, () -> devices, sharedStore))
                .await(1, TimeUnit.MINUTES);
        url = "http://127.0.0.1:" + server.port();
        environment.putAll(
                Map.of("USHER_ADMIN_URL", url, "USHER_API_TOKEN", "secret", "XDG_CONFIG_HOME", folder.toString()));
    }

    @AfterEach
    void stop() {
        estate.close();
    }

    public final void connect(String director) {
        states.putSidecarReport(
                new DirectorName(director),
                new SidecarStatusReport(
                        DirectorRosterEntry.State.HEALTHY, "", 0, 0, 0, Status.getDefaultInstance(), 0));
    }

    /// That of the activity log.
    public final JsonObject newestEntry() {
        return AdminApiClient.items(
                        new JsonObject(run("get activity --limit 1 -o json").ok()))
                .getFirst();
    }

    public final Result run(String line) {
        return run(line, "");
    }

    public final Result run(String line, String input) {
        return run(line, input.getBytes(StandardCharsets.UTF_8));
    }

    public final Result run(String line, byte[] input) {
        return run(line, new ByteArrayInputStream(input));
    }

    public final Result run(String line, InputStream input) {
        var out = new StringWriter();
        var err = new StringWriter();
        var terminal = new Terminal(input, new PrintWriter(out), new PrintWriter(err), null);
        var context =
                new CommandEnvironment(terminal, environment, commandTime, sleeper, ZoneOffset.UTC, new Random(7));
        return new Result(Usher.execute(context, line.split(" ", -1)), out.toString(), err.toString());
    }
}
