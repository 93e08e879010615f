package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// One rollout of a new release under load, from a whole cluster to the audit. *Confined to the test's thread.*
///
/// After [#holdAll] each step stays in its drain until [#toInstalling], and in its installation until
/// [#toSoaking], so that a fault strikes at a known phase however slow the machine is.
final class RolloutScenario implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RolloutScenario.class.getName());

    enum Phase {
        DRAINING,
        INSTALLING,
        SOAKING
    }

    private final RolloutEstate estate;
    private final String cluster;
    private final String path;
    private final List<DirectorMachine> machines;
    private final String from;
    private final String to;
    private final int earlierLifecycleLines;
    private final HeldRequests held;
    private final RotationAudit rotation;
    private final MixedProtocolLoad load;
    private final long startNanos;
    private Duration soak = Duration.ofSeconds(2);
    private boolean audited;

    RolloutScenario(RolloutEstate estate, String cluster) {
        estate.awaitWhole(cluster);
        this.estate = estate;
        this.cluster = cluster;
        this.path = "/api/v1/clusters/" + cluster;
        this.machines = estate.machines(cluster);
        this.from = machines.getFirst().runningVersion();
        this.to = estate.addRelease(cluster);
        this.earlierLifecycleLines = estate.lifecycle(cluster).size();
        this.held = new HeldRequests(cluster);
        this.rotation = new RotationAudit(estate.gateways(), cluster);
        this.load = new MixedProtocolLoad(estate.gateways(), cluster);
        this.startNanos = Ticker.system().nanos();
    }

    String from() {
        return from;
    }

    String to() {
        return to;
    }

    List<DirectorMachine> machines() {
        return machines;
    }

    MixedProtocolLoad load() {
        return load;
    }

    HeldRequests held() {
        return held;
    }

    RolloutScenario soak(Duration duration) {
        soak = duration;
        return this;
    }

    RolloutScenario holdAll() {
        estate.gateways().forEach(gateway -> machines.forEach(machine -> held.hold(machine, gateway)));
        return holdInstallations();
    }

    RolloutScenario holdInstallations() {
        machines.forEach(machine -> machine.setHealthy(to, false));
        return this;
    }

    void start() {
        start(JsonObject.of());
    }

    /// No timeout passes unless `overrides` has it.
    void start(JsonObject overrides) {
        command("start", settings().mergeIn(overrides));
    }

    /// Changes the cluster's `update` section to the new release.
    void setUpdate(JsonObject overrides) {
        var body = JsonObject.of("update", settings().put("mode", "auto").mergeIn(overrides));
        var response = estate.api().patch(path, estate.api().get(path).etag(), body.encode());
        assertThat(response.status()).as(response.body()).isEqualTo(200);
    }

    private JsonObject settings() {
        return JsonObject.of(
                "version", to, "drain_timeout", "10m", "health_timeout", "10m", "soak", soak.toMillis() + "ms");
    }

    ObservedRollout command(String command) {
        return command(command, JsonObject.of());
    }

    ObservedRollout command(String command, JsonObject body) {
        var response = estate.api().post(path + "/rollout/" + command, body.encode());
        assertThat(response.status()).as("%s: %s", command, response.body()).isEqualTo(202);
        return new ObservedRollout(response.json());
    }

    ObservedRollout status() {
        var response = estate.api().get(path + "/rollout");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return new ObservedRollout(response.json());
    }

    ObservedRollout await(String description, Predicate<ObservedRollout> condition) {
        try {
            return RolloutEstate.await(
                    description, this::status, status -> status.text("to").equals(to) && condition.test(status));
        } catch (AssertionError failure) {
            var drains = estate.gateways().stream()
                    .map(gateway -> gateway.describeDrains(cluster))
                    .toList();
            throw new AssertionError(failure.getMessage() + "; drains: " + drains + "; load: " + load, failure);
        }
    }

    ObservedRollout awaitState(String state) {
        return await(state, status -> status.state().equals(state));
    }

    void awaitWaitingFor(String what) {
        await(
                "waiting for " + what,
                status -> status.state().equals("waiting")
                        && status.text("reason").contains(what));
    }

    /// Fails if a Director stops or starts within this time.
    void assertNoRestartFor(Duration duration) {
        var before = lifecycle();
        long start = Ticker.system().nanos();
        Eventually.holds("the time has passed", duration.plus(RolloutEstate.LIMIT), () -> {
            assertThat(lifecycle()).isEqualTo(before);
            return Ticker.system().nanos() - start >= duration.toNanos();
        });
    }

    /// Waits until a step drains its Director, and returns that.
    DirectorMachine awaitDraining() {
        var status = await(
                "a drain",
                seen -> seen.lastStep("state").equals("draining")
                        && estate.api()
                                .director(seen.lastStep("director"))
                                .getString("state")
                                .matches("drain.*|updating"));
        return estate.machine(status.lastStep("director"));
    }

    void toInstalling(DirectorMachine target) {
        held.release(target);
        assertThat(awaitInstalling().name()).isEqualTo(target.name());
    }

    /// Waits until a step has stopped its Director, and returns that.
    DirectorMachine awaitInstalling() {
        var status = await(
                "an installation",
                seen -> seen.lastStep("state").equals("installing")
                        && estate.machine(seen.lastStep("director"))
                                .runningVersion()
                                .isEmpty());
        return estate.machine(status.lastStep("director"));
    }

    void awaitPaused(String stepState) {
        await(
                "paused",
                status -> status.state().equals("paused")
                        && status.lastStep("state").equals(stepState));
        estate.awaitWhole(cluster);
    }

    /// A soak cannot be held: on a slow machine the rollout may have reached the next drain.
    void toSoaking(DirectorMachine target) {
        target.setHealthy(to, true);
        await(
                target.name() + " soaks",
                status -> status.steps().stream()
                        .anyMatch(step -> step.getString("director").equals(target.name())
                                && step.getString("state").matches("soaking|done")));
    }

    /// Lets the next step go as far as `phase`, and returns its Director.
    DirectorMachine nextStepTo(Phase phase) {
        var target = awaitDraining();
        if (phase != Phase.DRAINING) {
            toInstalling(target);
        }
        if (phase == Phase.SOAKING) {
            toSoaking(target);
        }
        return target;
    }

    void releaseDrains() {
        machines.forEach(machine -> machine.setHoldsRequests(false));
        machines.forEach(held::release);
    }

    void releaseAll() {
        machines.forEach(machine -> machine.setHealthy(to, true));
        releaseDrains();
    }

    RestartableGateway coordinator() {
        var name = await("a coordinator", status -> !status.text("coordinator").isEmpty())
                .text("coordinator");
        return estate.gateways().stream()
                .filter(gateway -> gateway.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Freezes a gateway during the step of `target`. Each sidecar has its own stream, so the gateway may later learn
    /// of the next step before the end of this one, and rightly hold both Directors until then.
    void freezeDuringStep(RestartableGateway gateway, DirectorMachine target) {
        rotation.ignore(gateway, target.name());
        gateway.freeze();
    }

    void awaitSuccessorOf(RestartableGateway coordinator) {
        var successor = estate.otherThan(coordinator).name();
        await(successor + " takes over", status -> status.text("coordinator").equals(successor) || status.hasEnded());
    }

    /// Lets the rollout complete and audits it. Each Director must have been stopped exactly once.
    ObservedRollout complete() {
        releaseAll();
        // The time limit is for each step.
        IntStream.range(0, machines.size())
                .forEach(step -> await("the next step", seen -> seen.steps().size() > step || seen.hasEnded()));
        var status = finish("completed", machines.size());
        assertThat(lifecycle()).filteredOn(line -> line.contains(" down ")).hasSameSizeAs(machines);
        return status;
    }

    /// Waits for an end with a whole cluster, of which `updated` Directors run the new release and the rest the old.
    ObservedRollout awaitEnd(String state, int updated) {
        var status =
                await("the end", seen -> state.equals("undone") ? seen.state().equals(state) : seen.hasEnded());
        assertThat(status.state()).as("%s", status).isEqualTo(state);
        estate.awaitWhole(cluster);
        var versions = machines.stream().map(DirectorMachine::runningVersion).toList();
        assertThat(versions)
                .as("%s", status)
                .isSubsetOf(from, to)
                .filteredOn(to::equals)
                .hasSize(updated);
        return status;
    }

    /// [#awaitEnd] and the audit.
    ObservedRollout finish(String state, int updated) {
        var status = awaitEnd(state, updated);
        long millis = TimeUnit.NANOSECONDS.toMillis(Ticker.system().nanos() - startNanos);
        releaseDrains();
        var lost = load.finish();
        LOG.log(
                Level.INFO,
                "%s, %s to %s: %s after %d ms; configured waits (soak): %d ms; steps %s; %s"
                        .formatted(
                                cluster,
                                from,
                                to,
                                state,
                                millis,
                                soak.toMillis() * updated,
                                status.stepStates(),
                                load));
        machines.forEach(machine -> machine.events().forEach(lost::remove));
        assertThat(load.errors()).as("errors that a client should not retry").isEmpty();
        assertThat(lost).as("lost events").isEmpty();
        rotation.assertNeverTwoOut(lifecycle());
        audited = true;
        return status;
    }

    /// The stops and starts of Directors in this scenario.
    List<String> lifecycle() {
        return estate.lifecycle(cluster).stream().skip(earlierLifecycleLines).toList();
    }

    /// After a failure it takes the rollout back, for the tests that follow.
    @Override
    public void close() {
        load.close();
        rotation.close();
        held.close();
        if (!audited) {
            estate.repair();
            if (status().text("to").equals(to)
                    && estate.api().post(path + "/rollout/undo", "{}").status() == 202) {
                awaitState("undone");
            }
        }
    }
}
