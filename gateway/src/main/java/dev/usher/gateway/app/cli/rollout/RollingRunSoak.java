package dev.usher.gateway.app.cli.rollout;

import static dev.usher.foundation.configreader.DurationAndSizeFormat.format;

import dev.usher.gateway.app.cli.drain.DrainProgress;
import dev.usher.gateway.app.cli.rollout.ClusterReading.AtGateway;
import dev.usher.gateway.control.rollout.plan.ServiceAnswers;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Watches a Director at all gateways after its undrain, and judges its answers as a rollout does. It counts them from
/// its construction on. *Confined to one thread.*
final class RollingRunSoak {

    /// How long an undrained Director may take to return to rotation, besides the time for its health checks.
    /// It is longer than the longest ejection, which may date from before the drain.
    private static final Duration RETURN_WAIT = Duration.ofSeconds(45);

    /// The time within which a gateway that cannot report is assumed to have applied an undrain.
    private static final Duration UNDRAIN_DELAY = Duration.ofSeconds(2);

    private final String name;
    private final ClusterPoller poller;
    private final RolloutOptions options;
    private final List<String> cutOffGateways;
    private final Consumer<String> progress;
    private final AnswerTally tally;
    private List<AtGateway> reports = List.of();

    /// Creates the watcher of the Director `name`, which counts its answers from the poller's latest reading
    /// on.
    ///
    /// @param cutOffGateways the gateways whose view of the Director's health does not count
    RollingRunSoak(
            String name,
            ClusterPoller poller,
            RolloutOptions options,
            List<String> cutOffGateways,
            Consumer<String> progress) {
        this.name = name;
        this.poller = poller;
        this.options = options;
        this.cutOffGateways = cutOffGateways;
        this.progress = progress;
        this.tally = new AnswerTally(poller.latest());
    }

    /// Waits for the undrained Director to return to rotation, and watches its answers for the soak time.
    /// Returns what is wrong with the Director, or null if it has passed.
    @Nullable
    String watch() throws IOException, InterruptedException {
        progress.accept("undrained");
        var fault = awaitReturn();
        if (fault == null) {
            progress.accept("watching its answers for " + format(options.soak()));
            fault = soak();
        }
        if (fault == null && reporting().isStoreUnavailable()) {
            throw new IOException("the store is unavailable, so its answers at other gateways cannot be judged");
        }
        if (fault == null) {
            progress.accept("done; " + describeTraffic());
        }
        return fault;
    }

    /// Returns a phrase about the traffic that the Director has got since its undrain, in messages if its
    /// cluster gets any.
    private String describeTraffic() {
        long requests = tally.requestsOfSenders(name);
        long messages = tally.messages(name);
        long failures = tally.failures(name);
        if (requests + messages + failures == 0) {
            return "it got no " + (tally.hasMessages() ? "messages" : "traffic")
                    + " during the soak, so check yourself that it passes data on";
        }
        return tally.hasMessages()
                ? "it got " + AnswerTally.describeTraffic(messages, requests) + "; failed attempts: " + failures
                : failures + " of " + requests + " requests failed";
    }

    /// Waits until the Director is back in rotation at all gateways, and returns null, or else what is wrong
    /// with it. The next drain must not reach a gateway before this Director serves there.
    private @Nullable String awaitReturn() throws IOException, InterruptedException {
        long start = poller.nanos();
        var checks = poller.latest().timeOfChecksAwaited();
        while (true) {
            poll();
            var fault = serviceThat(ServiceAnswers::isSurelyFarWorse);
            var absence = absence();
            boolean ejectedAnew = tally.failures(name) > 0
                    && reports.stream().anyMatch(each -> each.health().equals("ejected"));
            if (fault != null || ejectedAnew || poller.hasPassed(RETURN_WAIT.plus(checks), start)) {
                return fault != null ? fault : absence;
            }
            if (absence == null && (reporting().coversAllGateways() || poller.hasPassed(UNDRAIN_DELAY, start))) {
                return null;
            }
        }
    }

    private @Nullable String soak() throws IOException, InterruptedException {
        long start = poller.nanos();
        for (; ; poll()) {
            var fault = serviceThat(ServiceAnswers::isSurelyFarWorse);
            var absence = absence();
            if (fault != null || absence != null) {
                return fault != null ? fault : absence;
            }
            long ageMillis = reports.stream()
                    .mapToLong(each -> each.gateway().getLong("age_ms"))
                    .max()
                    .orElse(0);
            if (poller.hasPassed(options.soak().plusMillis(ageMillis), start)) {
                fault = serviceThat(ServiceAnswers::hasOnlyFailed);
                if (fault != null || serviceThat(RollingRunSoak::isInDoubt) == null) {
                    return fault;
                }
                progress.accept("watching for up to " + format(options.healthTimeout())
                        + " more (--health-timeout), as answers are missing or mostly bad");
            }
            if (poller.hasPassed(options.soak().plus(options.healthTimeout()), start)) {
                // A request that only waits may be a long poll.
                return serviceThat(each -> isInDoubt(each) && each.own().faults() > 0);
            }
        }
    }

    /// Whether the answers are inconclusive, or look far worse while the other Directors have answered too little.
    private static boolean isInDoubt(ServiceAnswers answers) {
        return answers.isInDoubt() || answers.isFarWorseThanOthers();
    }

    private void poll() throws IOException, InterruptedException {
        var reading = poller.next();
        tally.add(reading);
        if (reading.require(name).getValue("deadline") != null) {
            throw new IOException("somebody else has drained it meanwhile");
        }
        // A gateway that has just started knows no health yet, and takes no traffic.
        reports = reading.reportsOf(name).stream()
                .filter(each -> !cutOffGateways.contains(each.gatewayName())
                        && !each.health().equals("unknown"))
                .toList();
    }

    private DrainProgress reporting() throws IOException {
        return new DrainProgress(poller.latest().require(name));
    }

    /// Returns a text that says at which gateway the Director is unhealthy or out of rotation, or null if there
    /// is no such gateway. Gateways that are cut off from the Director, or do not know its health yet, do not
    /// count.
    private @Nullable String absence() {
        return reports.stream()
                .filter(each -> !each.answers() || !each.isEligible())
                .map(each -> "it is "
                        + (each.answers() ? "out of rotation at gateway " + each.gatewayName() : each.describe()))
                .findFirst()
                .orElse(null);
    }

    private @Nullable String serviceThat(Predicate<ServiceAnswers> condition) {
        return tally.services(name).entrySet().stream()
                .filter(each -> condition.test(each.getValue()))
                .map(each -> describe(each.getKey(), each.getValue()))
                .findFirst()
                .orElse(null);
    }

    /// Returns a sentence that compares the answers of one service with those of the other Directors. Where
    /// messages flow, the counts include connections and exports, so they are called attempts.
    private String describe(String service, ServiceAnswers answers) {
        var own = answers.own();
        return "its service %s failed %d of %d %s and keeps %d waiting, while the other Directors failed %d of %d"
                .formatted(
                        service,
                        own.faults(),
                        own.requests(),
                        tally.hasMessages() ? "attempts" : "requests",
                        own.waiting(),
                        answers.others().faults(),
                        answers.others().requests());
    }
}
