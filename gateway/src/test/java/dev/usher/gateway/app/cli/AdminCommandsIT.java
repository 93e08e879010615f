package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.NoOperators;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class AdminCommandsIT {

    private static final String NOTE = " This does not survive a restart of the gateway.\n";

    private final FakeTicker time = new FakeTicker();
    private final ClusterStateTracker clusterStates =
            new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private CommandEnvironment.Sleeper sleeper = time::advance;
    private volatile boolean healthy = true;

    @BeforeEach
    void serve(Vertx vertx, VertxTestContext started) throws Exception {
        environment.put(AdminApiClient.TOKEN_VARIABLE, "secret");
        AdminServer.deploy(vertx, AdminServerBinding.plainHttp("127.0.0.1", 0), null, apiDependencies())
                .onSuccess(server -> environment.put(AdminApiClient.URL_VARIABLE, "http://127.0.0.1:" + server.port()))
                .onComplete(started.succeedingThenComplete());
    }

    @Test
    void drainPrintsItsDeadline() {
        inFlight.set(3);

        assertThat(usher("drain", "director-1", "--timeout", "90s")).isZero();

        var deadline = Instant.ofEpochMilli(time.epochMillis() + 90_000).toString();
        assertThat(out)
                .hasToString("director-1 is draining: 3 requests or connections open, cut at "
                        + deadline.substring(11, 19) + "." + NOTE);
    }

    @Test
    void drainPrintsThatNothingWasInFlight() {
        assertThat(usher("drain", "director-1")).isZero();

        assertThat(out).hasToString("director-1 is drained: nothing in flight at this gateway." + NOTE);
    }

    @Test
    void drainPrintsOnlyTheLastResponseAsJson() {
        inFlight.set(1);
        sleeper = duration -> {
            time.advance(duration);
            inFlight.decrementAndGet();
        };

        assertThat(usher("drain", "director-1", "--wait", "-o", "json")).isZero();

        var drained = new JsonObject(out.toString());
        assertThat(drained.getString("state")).isEqualTo("drained");
        out.getBuffer().setLength(0);
        assertThat(usher("undrain", "director-1", "-o", "yaml")).isZero();
        assertThat(out.toString()).contains("director: director-1\n", "state: healthy\n");
    }

    @Test
    void drainWaitsForTheLastRequest() {
        inFlight.set(2);
        sleeper = duration -> {
            time.advance(duration);
            inFlight.decrementAndGet();
        };

        assertThat(usher("drain", "director-1", "--wait")).isZero();

        assertThat(err.toString()).contains("Other gateways", "--context");
        assertThat(out.toString())
                .startsWith("director-1 is draining: 2 requests or connections open")
                .endsWith("""
                director-1 is drained: nothing in flight at this gateway.
                """);
    }

    @Test
    void drainPointsToOtherGatewaysAlsoIfItNeedNotWait() {
        assertThat(usher("drain", "director-1", "--wait", "-o", "json")).isZero();

        assertThat(err.toString()).contains("Other gateways", "--context");
    }

    @Test
    void drainStopsWaitingSomeTimeAfterTheDeadline() {
        inFlight.set(1);

        assertThat(usher("drain", "director-1", "--wait", "--timeout", "1s")).isOne();

        assertThat(err).hasToString("director-1 still has requests or connections open, after its deadline.\n");
        assertThat(out.toString()).startsWith("director-1 is draining: 1 request or connection open");
    }

    @Test
    void drainStopsWaitingWhenSomebodyElseUndrains() {
        inFlight.set(1);
        sleeper = _ -> clusterStates.release(ClusterFixtures.director(1), HoldReason.OPERATOR);

        assertThat(usher("drain", "director-1", "--wait")).isOne();

        assertThat(err).hasToString("director-1 is healthy: somebody else ended the drain.\n");
    }

    @Test
    void drainingAMajorityNeedsForce() {
        usher("drain", "director-1");

        assertThat(usher("drain", "director-2")).isOne();
        assertThat(err.toString())
                .contains("only 1 of the 3 Directors", "a majority", "; --force drains it anyway")
                .endsWith("[409 majority_required]\n");
        assertThat(usher("drain", "director-2", "--force")).isZero();
    }

    @Test
    void drainTakesTheKindAndShowsInTheCluster() {
        assertThat(usher("drain", "director-2", "director-1")).isEqualTo(2);
        assertThat(usher("drain")).isEqualTo(2);
        assertThat(usher("drain", "director", "director-1")).isZero();
        usher("get", "clusters");
        assertThat(out.toString()).contains(" 2 up 1 drained ");
        assertThat(usher("undrain", "director", "director-1")).isZero();
    }

    @Test
    void printsTheGatewayWithoutJson() {
        assertThat(usher("get", "gateway")).isZero();
        assertThat(out.toString()).containsPattern("checks.bound +true").doesNotContain("{");
    }

    @Test
    void undrainReturnsADirectorToRotation() {
        usher("drain", "director-1");

        assertThat(usher("undrain", "director-1")).isZero();

        assertThat(out.toString()).endsWith("director-1 takes requests again; it is healthy.\n");
    }

    @Test
    void undrainPrintsThatARestartedDirectorHasYetToPassItsChecks() {
        usher("drain", "director-1");
        healthy = false;

        assertThat(usher("undrain", "director-1")).isZero();

        assertThat(out.toString())
                .endsWith("director-1 is no longer drained; it is still unhealthy, and takes requests as soon as it"
                        + " passes its health checks.\n");
    }

    @Test
    void undrainPrintsThatTheSidecarHasYetToReport() {
        usher("drain", "director-1");
        clusterStates.updateRoster(ClusterFixtures.roster(3, State.DRAINING, time.nanos()));

        assertThat(usher("undrain", "director-1")).isZero();

        assertThat(out.toString())
                .endsWith("director-1 is no longer drained; it takes requests as soon as its sidecar reports"
                        + " it healthy.\n");
    }

    @Test
    void printsDirectorsAsATable() {
        usher("drain", "director-2");
        out.getBuffer().setLength(0);

        assertThat(usher("get", "directors")).isZero();

        assertThat(out.toString().replaceAll("  +", "|")).isEqualTo("""
                NAME|CLUSTER|STATE|WEIGHT|IN FLIGHT|VERSION|SIDECAR|ADDRESS|REQ/S|FAILED ATTEMPTS 15M|REASON
                director-1|eu-west|healthy|100|0|-|not_connected|127.0.0.1|-|0
                director-2|eu-west|drained|100|0|-|not_connected|127.0.0.1|-|0|Gets no traffic until the drain ends.
                director-3|eu-west|healthy|100|0|-|not_connected|127.0.0.1|-|0
                """);
    }

    @Test
    void printsClustersAsATable() {
        assertThat(usher("get", "clusters", "eu-west")).isZero();

        assertThat(out).hasToString("""
                NAME     TYPE          STATE    UPDATE  DIRECTORS  QUORUM                        REQ/S  FAILED 15M  REASON
                eu-west  self_managed  healthy  idle    3 up       0 present, 2 needed, forming  -      0
                """);
    }

    @Test
    void aQuorumIsLostOnlyOnceThereWasOne() {
        clusterStates.updateRoster(ClusterFixtures.roster(1, State.HEALTHY, time.nanos()));
        usher("get", "clusters");
        assertThat(out.toString()).contains("1 present, 2 needed, forming").doesNotContain("needed, lost");

        clusterStates.updateRoster(ClusterFixtures.roster(2, State.HEALTHY, time.nanos()));
        usher("get", "clusters");
        assertThat(out.toString()).contains("2 present, 2 needed ");

        clusterStates.updateRoster(ClusterFixtures.roster(1, State.HEALTHY, time.nanos()));
        usher("get", "clusters");
        assertThat(out.toString()).contains("1 present, 2 needed, lost");
    }

    @Test
    void printsTheStatusAsJsonAndYaml() {
        assertThat(usher("get", "status", "-o", "json")).isZero();
        assertThat(new JsonObject(out.toString()).getString("name")).isEqualTo("edge-1");

        assertThat(usher("get", "status", "-o", "yaml")).isZero();
        assertThat(out.toString()).contains("\nname: edge-1\nversion: \"0.1.0\"\n", "\nchecks:\n  bound: true\n");
    }

    @Test
    void printsTheErrorOfTheGateway() {
        assertThat(usher("get", "directors", "director-9")).isOne();
        assertThat(err)
                .hasToString("director-9 (expected: the name of a Director) [404 director_not_found]\n"
                        + "These exist: director-1, director-2, director-3\n");
    }

    @Test
    void rejectsAnInvalidTimeout() {
        assertThat(usher("drain", "director-1", "--timeout", "soon")).isEqualTo(2);
        assertThat(usher("drain", "director-1", "--timeout", "25h")).isOne();
        assertThat(err.toString()).contains("timeout: \"90000000ms\" (expected: 0s..1d");
    }

    @Test
    void needsAnApiToken() {
        environment.remove(AdminApiClient.TOKEN_VARIABLE);

        assertThat(usher("get", "directors")).isEqualTo(2);
        assertThat(err.toString())
                .contains("not logged in (expected: usher login, or an API token in USHER_API_TOKEN)");
    }

    @Test
    void printsThatTheApiTokenIsUnknown() {
        environment.put(AdminApiClient.TOKEN_VARIABLE, "other");

        assertThat(usher("get", "directors")).isOne();
        assertThat(err).hasToString("No such API token is configured. [401 token_unknown]\n");
    }

    @Test
    void printsThatNoGatewayAnswers() {
        environment.put("USHER_ADMIN_URL", "http://127.0.0.1:" + FreePorts.reserveConsecutive(1));

        assertThat(usher("get", "directors")).isOne();
        assertThat(err.toString()).contains("no gateway answers");
    }

    private int usher(String... arguments) {
        var terminal = Terminal.piped("", new PrintWriter(out, true), new PrintWriter(err, true));
        var context = new CommandEnvironment(
                terminal, environment, time, duration -> sleeper.sleep(duration), ZoneOffset.UTC, new Random(7));
        return Usher.commandLine(context).execute(arguments);
    }

    private AdminApiDependencies apiDependencies() throws Exception {
        var apiToken = TestOperators.apiToken("secret", Set.of(Permission.values()));
        return TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", time.epochMillis()),
                clusterStates,
                new SnapshotHolder(),
                () -> IntStream.rangeClosed(1, 3).mapToObj(this::status).toList(),
                new AuthenticationDependencies(
                        new ApiTokenAuthenticator(List.of(apiToken)),
                        NoOperators.loginAuthenticator(time),
                        IpAllowList.of(List.of())),
                null,
                () -> ClusterFixtures.declared(3),
                () -> "",
                List.of(new ReadinessCondition("bound", () -> true)),
                time);
    }

    private DirectorStatus status(int number) {
        return new DirectorStatus(
                ClusterFixtures.CLUSTER,
                ClusterFixtures.director(number),
                healthy,
                healthy ? "healthy" : "unhealthy",
                "",
                inFlight.get(),
                0,
                0,
                0,
                0,
                new DirectorRotationStatus(100, null, "", null));
    }
}
