package dev.usher.gateway.control.growth;

import static dev.usher.gateway.core.status.DirectorRosterEntry.State.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.rollout.RolloutEditor;
import dev.usher.gateway.control.rollout.RolloutView;
import dev.usher.gateway.control.store.ClusterGrowth;
import dev.usher.gateway.control.store.ClusterGrowth.State;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.FakeDatabaseClock;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.testkit.SeededRuns;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarSettings;
import dev.usher.membership.protocol.proto.Status;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Grows a cluster in a real store, with made-up reports of its sidecars. Each call uses a new editor, as if the
/// gateway that took the last step had been killed.
class GrowthEditorIT {

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final ClusterName NORTH = new ClusterName("north");

    private final FakeTicker time = new FakeTicker();
    private final GrowthDeadlines deadlines = new GrowthDeadlines(time);
    private final Path folder;
    private final StoredTestEstate estate;
    private final StoreApiDependencies api;
    private final Map<DirectorName, SidecarStatusReport> reports = new ConcurrentHashMap<>();
    private final Set<DirectorName> unreachable = ConcurrentHashMap.newKeySet();

    GrowthEditorIT(@TempDir Path folder) {
        this.folder = folder;
        estate = new StoredTestEstate(folder);
        api = estate.storeDependencies();
    }

    @AfterEach
    void close() {
        estate.close();
    }

    @Test
    void newcomersBecomeMembersOnlyWhenJoinedAndHealthy() {
        create("managed", 17);

        SeededRuns.forAll(6, random -> {
            int size = row().directors().size();
            done(start(size + 1, size + 2));
            assertThat(advance()).as("before the members know").isEqualTo(State.PREPARING);
            assertThat(assigned()).hasSize(size);
            reportAllWell();
            assertThat(advance()).isEqualTo(State.JOINING);
            assertThat(advance()).as("with outdated reports").isEqualTo(State.JOINING);
            for (var fault : faults(name(1 + random.nextInt(size)), name(size + 1 + random.nextInt(2)))) {
                reportAllWell();
                fault.run();
                assertThat(advance()).isEqualTo(State.JOINING);
                assertThat(row().directors()).hasSize(size);
            }
            reportAllWell();
            var atTwoGateways = List.of(editor().advance(NORTH, deadlines), editor().advance(NORTH, deadlines));
            atTwoGateways.forEach(GrowthEditorIT::done);
            assertThat(assigned())
                    .hasSize(size + 2)
                    .hasSameElementsAs(row().settings().directorNames());
        });

        assertThat(refusal(start(16, 17))).contains("director_count: directors: 2 for a cluster of 15");
    }

    private List<Runnable> faults(DirectorName member, DirectorName newcomer) {
        return List.of(
                () -> reports.remove(member),
                () -> reports.remove(newcomer),
                () -> unreachable.add(newcomer),
                () -> report(member, HEALTHY, wellStatus().putJoining(newcomer.value(), false)),
                () -> report(member, HEALTHY, wellStatus().clearJoining()),
                () -> report(newcomer, HEALTHY, wellStatus().setPresent(1)),
                () -> report(newcomer, DirectorRosterEntry.State.UNHEALTHY, wellStatus()));
    }

    @Test
    void aGrowthThatIsGivenUpChangesNothing() {
        create("managed", 5);
        var before = row().settings();

        startAndPrepare();
        done(editor().cancel(AUTHOR, NORTH, false));
        assertThat(assigned()).hasSameElementsAs(before.directorNames());

        startAndPrepare();
        reportAllWell();
        report(name(2), HEALTHY, wellStatus().putJoining("n-5", false));
        var overdue = row().withGrowth(
                        ClusterGrowth.started(3, row().joining(), time.epochMillis() - 1000, Duration.ofSeconds(1))
                                .prepared());
        done(ChangePlan.execute(
                api.store(),
                false,
                _ -> ChangePlan.changed(
                        overdue,
                        List.of(),
                        AUTHOR.activityEntry("Cluster", "north", "Backdated", ""),
                        List.of(changes -> changes.put(overdue)))));
        assertThat(done(editor().advance(NORTH, deadlines)).reason()).isEqualTo("timed out: n-5 has not joined n-2");
        assertThat(assigned()).hasSameElementsAs(before.directorNames());
        assertThat(row().settings()).isEqualTo(before);

        startAndPrepare();
        done(api.clusters().delete(AUTHOR, NORTH, null, false));
        assertThat(assigned()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aGrowthHasItsTimeAlthoughTheClockIsSet(int hours) {
        create("managed", 5);
        done(start(4, 5));
        var atOtherGateway = new GrowthDeadlines(time);
        done(editor().advance(NORTH, atOtherGateway));
        advance();

        time.stepWallClock(Duration.ofHours(hours));
        done(editor().advance(NORTH, atOtherGateway));
        time.advance(Duration.ofMinutes(10).minusSeconds(1));
        assertThat(advance()).isEqualTo(State.PREPARING);

        time.advance(Duration.ofSeconds(1));
        assertThat(advance()).isEqualTo(State.FAILED);
    }

    @Test
    void theRulesOfCreationApply() {
        create("managed", 5);
        var takenAddress = "{\"directors\": [{\"name\": \"n-4\"}, {\"name\": \"n-5\", \"address\": \"127.0.2.1\"}]}";

        assertThat(refusal(start(4))).contains("/directors director_count");
        assertThat(refusal(start(4, 4))).contains("/directors/1/name director_twice");
        assertThat(refusal(start(3, 9))).contains("director_in_cluster", "director_unknown");
        assertThat(refusal(editor().start(AUTHOR, NORTH, null, takenAddress, false)))
                .contains("/directors/1/port address_taken");
        assertThat(refusal(editor().start(AUTHOR, new ClusterName("eu-west"), null, "{}", false)))
                .contains("declared_in_yaml");
        reports.keySet().removeAll(List.of(name(1), name(5)));
        assertThat(refusal(start(4, 5))).contains("n-1 is not_connected", "n-5 is not_connected");
        done(createCluster("south", "pool", 4));
        assertThat(refusal(editor().start(AUTHOR, new ClusterName("south"), null, "{}", false)))
                .contains("south is a pool", "usher edit cluster south");
    }

    @Test
    void aGrowthExcludesRolloutsAndOtherChangesOfItsSidecars() {
        create("managed", 7);
        done(start(4, 5));

        done(api.clusters().update(AUTHOR, NORTH, null, "{\"access\": {\"tokens\": {\"enabled\": true}}}", false));
        assertThat(refusal(startRollout())).contains("growth_running");
        assertThat(refusal(start(6, 7))).contains("growth_running");
        assertThat(refusal(api.clusters().update(AUTHOR, NORTH, null, "{\"port\": 9000}", false)))
                .contains("growth_running");
        assertThat(refusal(createCluster("south", "managed", 5, 6, 7))).contains("n-5 is in cluster north");
        assertThat(refusal(createCluster("south", "pool", 5))).contains("n-5 is in cluster north");

        done(editor().cancel(AUTHOR, NORTH, false));
        done(startRollout());
        assertThat(refusal(start(4, 5))).contains("rollout_running");
    }

    @Test
    void theFileOfSelfManagedSidecarsCountsNewcomersOnlyAfterwards() throws IOException {
        create("self_managed", 5);

        startAndPrepare();
        assertThat(sidecarFile().directors()).hasSize(3);
        assertThat(sidecarFile().joining()).hasSize(2);
        assertThat(sidecarFile().revision()).isOne();

        assertThat(done(editor().advance(NORTH, deadlines)).reason()).contains("n-1, n-2, n-3, n-4, n-5; restart them");
        assertThat(sidecarFile().directors()).hasSize(5);
        assertThat(sidecarFile().joining()).isEmpty();
        assertThat(sidecarFile().revision()).isGreaterThan(1);
        assertThat(assigned()).isEmpty();
    }

    private SidecarClusterSettings sidecarFile() throws IOException {
        var file = Files.writeString(
                folder.resolve("sidecar.yaml"), done(api.clusters().sidecarConfig(NORTH, "")));
        return Objects.requireNonNull(SidecarSettings.read(file).value().cluster());
    }

    private void create(String type, int directors) {
        for (int number = 1; number <= directors; number++) {
            var body = JsonObject.of(
                    "name",
                    "n-" + number,
                    "type",
                    type,
                    "address",
                    "127.0.2." + number,
                    "services",
                    Map.of("http", 80));
            done(api.directors().create(AUTHOR, body.encode(), false));
            report(name(number), HEALTHY, Status.newBuilder());
        }
        done(createCluster("north", type, 1, 2, 3));
    }

    private CompletableFuture<ChangeResult<ClusterRow>> createCluster(String name, String type, int... directors) {
        return api.clusters()
                .create(
                        AUTHOR,
                        body(directors).put("name", name).put("type", type).encode(),
                        false);
    }

    private void startAndPrepare() {
        done(start(4, 5));
        reportAllWell();
        assertThat(advance()).isEqualTo(State.JOINING);
    }

    private CompletableFuture<ChangeResult<GrowthProgress>> start(int... directors) {
        return editor().start(AUTHOR, NORTH, null, body(directors).encode(), false);
    }

    private CompletableFuture<ChangeResult<RolloutView>> startRollout() {
        return api.rollouts()
                .editor()
                .command(AUTHOR, NORTH, RolloutEditor.Action.START, "{\"version\": \"2.5.0\"}", false);
    }

    private State advance() {
        return Objects.requireNonNull(done(editor().advance(NORTH, deadlines)).growth())
                .state();
    }

    private GrowthEditor editor() {
        return new GrowthEditor(
                new FakeDatabaseClock(time).wrap(api.store()),
                estate::declarations,
                api.rollouts(),
                name -> Optional.ofNullable(reports.get(name)),
                director -> !unreachable.contains(director.name()));
    }

    private void reportAllWell() {
        unreachable.clear();
        var status = wellStatus();
        row().grownSettings().directorNames().forEach(name -> report(name, HEALTHY, status));
    }

    private Status.Builder wellStatus() {
        var row = row();
        int size = row.directors().size();
        var status = Status.newBuilder().setConfigured(size).setPresent(size);
        row.joining().forEach(each -> status.putJoining(each.name().value(), true));
        return status;
    }

    private void report(DirectorName name, DirectorRosterEntry.State state, Status.Builder status) {
        long revision = api.store().read(ReadTransaction::assignmentRevision).join();
        reports.put(
                name,
                new SidecarStatusReport(
                        state, "", revision, status.getPresent(), status.getConfigured(), status.build(), 0));
    }

    private ClusterRow row() {
        return api.store().read(records -> records.cluster(NORTH).orElseThrow()).join();
    }

    private List<DirectorName> assigned() {
        return api.store().read(ReadTransaction::assignments).join().stream()
                .filter(row -> NORTH.equals(row.cluster()))
                .map(SidecarAssignmentRow::director)
                .toList();
    }

    private static JsonObject body(int... directors) {
        return JsonObject.of(
                "directors",
                IntStream.of(directors)
                        .mapToObj(number -> Map.of("name", "n-" + number))
                        .toList());
    }

    private static DirectorName name(int number) {
        return new DirectorName("n-" + number);
    }

    private static <T> T done(CompletableFuture<ChangeResult<T>> result) {
        assertThat(result.join()).isInstanceOf(ChangeResult.Done.class);
        return ((ChangeResult.Done<T>) result.join()).value();
    }

    private static <T> String refusal(CompletableFuture<ChangeResult<T>> result) {
        assertThat(result.join()).isInstanceOf(ChangeResult.Rejected.class);
        return result.join().toString();
    }
}
