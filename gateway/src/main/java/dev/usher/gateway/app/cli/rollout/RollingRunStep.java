package dev.usher.gateway.app.cli.rollout;

import static dev.usher.foundation.configreader.DurationAndSizeFormat.format;

import dev.usher.gateway.app.cli.api.CommandErrors;
import dev.usher.gateway.app.cli.drain.DrainProgress;
import dev.usher.gateway.app.cli.rollout.ClusterReading.AtGateway;
import dev.usher.gateway.app.client.AdminApiException;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Takes one Director through `usher rollout run`: drain, program, health checks, undrain and soak.
///
/// A step that stops before its program has started ends its drain. After that, a Director that fails stays drained,
/// as nobody knows what it would do with data. *Confined to one thread.*
final class RollingRunStep {

    /// The longest wait before a step for the cluster to settle: until none of its Directors is slow, unknown
    /// or withdrawn, as just after an undrain, and the store is available. The step then begins anyway.
    private static final Duration SETTLE_WAIT = Duration.ofSeconds(10);

    /// How long after a drain's deadline a gateway that cannot report is assumed to have cut its exchanges.
    private static final Duration CUT_DELAY = Duration.ofSeconds(1);

    /// How long after a drain's deadline gateways may still report exchanges in flight before the step fails.
    private static final Duration CUT_REPORT_WAIT = Duration.ofSeconds(20);

    private static final int UNDRAIN_ATTEMPTS = 3;

    private final String name;
    private final ClusterPoller poller;
    private final RolloutOptions options;
    private final DirectorProgram program;
    private final Consumer<String> progress;
    private @Nullable OwnDrain ownDrain;
    private boolean programStarted;
    private int cut;
    private String shown = "";

    /// The gateways that could not reach the Director before the program ran, although others could. Their view
    /// of its health is ignored.
    private List<String> cutOffGateways = List.of();

    enum Result {
        DONE,
        SKIPPED,
        NOT_STARTED,
        FAILED,
        INTERRUPTED
    }

    /// How the step for one Director has ended.
    ///
    /// @param problem why no further step may follow; null if one may
    /// @param cut how many exchanges were cut, counted as those in flight shortly before the drain's deadline
    /// @param leftDrained whether a drain of this step has not been ended
    record Outcome(Result result, @Nullable String problem, int cut, boolean leftDrained) {
        static Outcome untouched(Result result) {
            return new Outcome(result, null, 0, false);
        }
    }

    RollingRunStep(
            String name,
            ClusterPoller poller,
            RolloutOptions options,
            DirectorProgram program,
            Consumer<String> progress) {
        this.name = name;
        this.poller = poller;
        this.options = options;
        this.program = program;
        this.progress = progress;
    }

    Outcome run() {
        try {
            var director = readSettled().director(name);
            if (director == null || !director.getBoolean("enabled")) {
                show("skipped, as it " + (director == null ? "has left the cluster" : "is disabled"));
                return Outcome.untouched(Result.SKIPPED);
            }
            update(director);
            return new Outcome(Result.DONE, null, cut, false);
        } catch (InterruptedException _) {
            return stop(Result.INTERRUPTED, "interrupted");
        } catch (IOException problem) {
            return stop(Result.FAILED, describe(problem));
        } catch (RuntimeException problem) {
            return stop(Result.FAILED, CommandErrors.describeUnreadable(problem));
        }
    }

    private ClusterReading readSettled() throws IOException, InterruptedException {
        long start = poller.nanos();
        var reading = poller.read();
        while (!reading.isSettled() && !poller.hasPassed(SETTLE_WAIT, start)) {
            reading = poller.next();
        }
        return reading;
    }

    private void update(JsonObject director) throws IOException, InterruptedException {
        var command = program.prepare(name, director.getString("address"));
        var drain = beginDrain(director);
        awaitDrained(drain);
        noteCutOffGateways();
        show("running " + DirectorProgram.quote(program.wordsFor(name, director.getString("address"))));
        var process = command.start();
        programStarted = true;
        program.await(process, poller.sleeper(), progress);
        awaitHealthy(drain);
        var soak = new RollingRunSoak(name, poller, options, cutOffGateways, this::show);
        undrain(drain);
        var fault = soak.watch();
        if (fault != null) {
            drainAgain();
            throw new IOException(fault);
        }
    }

    private OwnDrain beginDrain(JsonObject director) throws IOException {
        if (ClusterReading.isDrained(director)) {
            throw new IOException(OwnDrain.FOREIGN);
        }
        requireNoObstacle();
        requireStore(!director.getBoolean("store_unavailable"));
        var drain = OwnDrain.begin(poller.client(), name, options.drainTimeout());
        ownDrain = drain;
        requireStore(!drain.unsaved());
        return drain;
    }

    private void requireNoObstacle() throws IOException {
        var obstacle = poller.latest().obstacleFor(name);
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
    }

    private static void requireStore(boolean available) throws IOException {
        if (!available) {
            throw new IOException("the store is unavailable, so other gateways would not follow a drain");
        }
    }

    private void awaitDrained(OwnDrain drain) throws IOException, InterruptedException {
        long start = poller.nanos();
        var timeout = options.drainTimeout();
        show("draining, for at most " + format(timeout));
        int open = 0;
        for (var reading = poller.read(); ; reading = poller.next()) {
            var director = reading.require(name);
            drain.requireInForce(director);
            requireNoObstacle();
            var state = new DrainProgress(director);
            if (poller.hasPassed(timeout, start)) {
                cut = open;
            } else {
                open = state.inFlight();
            }
            if (!state.coversAllGateways()) {
                show("waiting for the drain's deadline. " + state.caveat());
            }
            if (state.isDrained() && (state.coversAllGateways() || poller.hasPassed(timeout.plus(CUT_DELAY), start))) {
                return;
            }
            if (poller.hasPassed(timeout.plus(CUT_REPORT_WAIT), start)) {
                throw new IOException("in flight after the drain's deadline: " + state.inFlight() + " (expected: 0)");
            }
        }
    }

    private void noteCutOffGateways() {
        var reports = poller.latest().reportsOf(name);
        if (reports.stream().anyMatch(AtGateway::answers)) {
            cutOffGateways = reports.stream()
                    .skip(1)
                    .filter(each -> !each.answers())
                    .map(AtGateway::gatewayName)
                    .toList();
        }
    }

    /// Waits until the Director has passed enough health checks since the program's end, or without checks for
    /// the soak time, and throws after the health timeout. Checks are counted because the health that a gateway
    /// shows may be that of the old process.
    private void awaitHealthy(OwnDrain drain) throws IOException, InterruptedException {
        long start = poller.nanos();
        var reading = poller.read();
        boolean checked = reading.hasHealthChecks();
        show(
                checked
                        ? "waiting for health checks"
                        : "health.check is none, so it gets " + format(options.soak()) + " (--soak) to start");
        var limit = options.healthTimeout().plus(checked ? reading.timeOfChecksAwaited() : options.soak());
        long passedBefore = Long.MAX_VALUE;
        boolean hasLeft = false;
        var state = "not checked yet";
        for (; !poller.hasPassed(limit, start); reading = poller.next()) {
            var director = reading.director(name);
            if (director == null) {
                // DNS may list only collectors that run. The drain of one that stays away for long ends by itself.
                hasLeft = true;
                state = "it has left " + reading.name();
                show(state + "; waiting for its return");
            } else if (drain.mayBeHidden(director)) {
                state = "its sidecar or somebody else drains it too";
            } else if (director.getValue("health") instanceof JsonObject health) {
                if (!hasLeft) {
                    drain.requireInForce(director);
                }
                long passed = health.getLong("checks_passed");
                passedBefore = Math.min(passedBefore, passed);
                if (checked
                        ? passed - passedBefore >= reading.checksAwaited()
                        : poller.hasPassed(options.soak(), start)) {
                    return;
                }
                state = health.getString("state") + ", " + health.getString("reason");
            }
        }
        throw new IOException(
                "not healthy within " + format(options.healthTimeout()) + " (--health-timeout): " + state);
    }

    /// Ends this step's drain, and tries again after a temporary failure, as an attempt can meet a gateway that
    /// is being replaced.
    private void undrain(OwnDrain drain) throws IOException, InterruptedException {
        for (int attempt = 1; ownDrain != null; attempt++) {
            try {
                drain.end();
                ownDrain = null;
            } catch (IOException problem) {
                if (attempt == UNDRAIN_ATTEMPTS
                        || (problem instanceof AdminApiException refusal && !refusal.isTemporary())) {
                    throw problem;
                }
                poller.next();
            }
        }
    }

    private void drainAgain() {
        try {
            beginDrain(poller.latest().require(name));
            show("drained again");
        } catch (IOException problem) {
            show("not drained again: " + describe(problem));
        }
    }

    /// Returns a problem's message without the gateway's advice to force a drain, which this command cannot do.
    private static String describe(IOException problem) {
        return String.valueOf(problem.getMessage()).replace("; force drains it anyway", "");
    }

    private Outcome stop(Result result, String problem) {
        var drain = ownDrain;
        if (drain != null && !programStarted) {
            try {
                drain.end();
                drain = null;
                show("undrained, as the program has not run");
            } catch (IOException failure) {
                show("not undrained: " + failure.getMessage());
            }
        }
        show("stopped: " + problem);
        var director = poller.latest().director(name);
        boolean foreign = drain != null
                && director != null
                && director.getValue("deadline") != null
                && !drain.isInForce(director);
        return new Outcome(programStarted ? result : Result.NOT_STARTED, problem, cut, drain != null && !foreign);
    }

    private void show(String line) {
        if (!line.equals(shown)) {
            shown = line;
            progress.accept(line);
        }
    }
}
