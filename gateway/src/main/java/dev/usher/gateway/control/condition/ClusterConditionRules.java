package dev.usher.gateway.control.condition;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.control.condition.Condition.Severity;
import dev.usher.gateway.control.condition.Condition.State;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.RolloutProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides the condition of a cluster from the facts in its components. Times are milliseconds since the epoch.
/// *Immutable.*
///
/// @param directors the conditions of its Directors, in the cluster's order
/// @param serving how many Directors get new requests
/// @param servingMin how many Directors must get new requests: a majority, or one in a pool
/// @param rollout the rollout that runs, or a failed one that still matters; null for none
public record ClusterConditionRules(
        boolean enabled,
        Map<DirectorName, Condition> directors,
        int serving,
        int servingMin,
        Quorum quorum,
        @Nullable Long quorumSince,
        @Nullable RolloutProgress rollout,
        CredentialExpiry expiry) {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long TOKEN_WARNING_MILLIS = 7 * DAY_MILLIS;
    private static final long ROLLOUT_STALLED_MILLIS = Duration.ofMinutes(10).toMillis();

    public enum Quorum {
        REACHED,
        FORMING,
        /// The cluster is new and self-managed, and waits for an operator to give its sidecars their
        /// configuration by hand.
        AWAITING_CONFIGURATION,
        LOST,
        /// The cluster runs without sidecars.
        UNUSED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the cluster's condition, which is the most severe result of all rules; among equals the first.
    Condition condition(long now) {
        if (!enabled) {
            return State.DISABLED.inactive("Gets no traffic until it is enabled. Messages of Devices wait for it.");
        }
        return Stream.of(
                        byOutage(),
                        byQuorum(),
                        byFailedDirectors(),
                        bySlowDirectors(),
                        byDrains(),
                        byRollout(now),
                        byDrift(),
                        byCertificate(now),
                        byTokens(now))
                .min(Comparator.comparing(Condition::severity))
                .orElseThrow();
    }

    private Condition byOutage() {
        if (serving > 0) {
            return Condition.HEALTHY;
        }
        return in(State.STARTING).isEmpty()
                ? State.DOWN
                        .error("No Director takes traffic.")
                        .since(times(State.DOWN).max(Long::compare).orElse(null))
                : State.FORMING.active("Waits for its Directors to start.").since(quorumSince);
    }

    private Condition byQuorum() {
        return switch (quorum) {
            case REACHED, UNUSED -> Condition.HEALTHY;
            case FORMING ->
                State.FORMING.active("Waits for a majority of its sidecars.").since(quorumSince);
            case AWAITING_CONFIGURATION ->
                State.FORMING
                        .active("Waits for its sidecars to run the downloaded configuration.")
                        .since(quorumSince);
            case LOST ->
                State.NO_QUORUM
                        .error("This gateway sees no majority of its sidecars. " + servingText())
                        .since(quorumSince);
        };
    }

    private Condition byFailedDirectors() {
        var state = in(State.DOWN).isEmpty() ? State.NOT_CONNECTED : State.DOWN;
        var failed = in(state);
        if (failed.isEmpty()) {
            return Condition.HEALTHY;
        }
        boolean noReserve =
                quorum == Quorum.REACHED && serving - in(State.NOT_CONNECTED).size() == servingMin;
        var reason = subject(failed, "is", "are")
                + (state == State.DOWN ? " down. " : " not connected. ")
                + (noReserve ? "The next failure loses quorum." : servingText());
        boolean minority = state == State.DOWN && serving + in(State.STARTING).size() < servingMin;
        return new Condition(
                State.DEGRADED,
                minority ? Severity.ERROR : Severity.WARNING,
                reason,
                times(state).min(Long::compare).orElse(null));
    }

    private Condition bySlowDirectors() {
        var slow = in(State.SLOW);
        return slow.isEmpty()
                ? Condition.HEALTHY
                : State.SLOW
                        .warning(subject(slow, "is", "are") + " slow. " + servingText())
                        .since(times(State.SLOW).min(Long::compare).orElse(null));
    }

    /// Returns a warning if Directors are drained and too few others serve or are starting, and otherwise the
    /// healthy condition. Too few remain if drains were forced or made at two gateways while the store was
    /// unreachable, or if other Directors dropped out after the drain.
    private Condition byDrains() {
        var drained = in(State.DRAINING, State.DRAINED);
        return drained.isEmpty() || serving + in(State.STARTING).size() >= servingMin
                ? Condition.HEALTHY
                : State.DEGRADED.warning(subject(drained, "is", "are") + " drained. " + servingText());
    }

    /// Returns the condition of the cluster's rollout alone, which a more severe one may hide in [#condition].
    Condition byRollout(long now) {
        if (rollout == null || !enabled) {
            return Condition.HEALTHY;
        }
        var done = rollout.done() + " of " + rollout.total() + " Directors done.";
        boolean stalled = now - rollout.changedEpochMillis() >= ROLLOUT_STALLED_MILLIS
                && in(State.DRAINING, State.DRAINED).isEmpty();
        return switch (rollout.state()) {
            case RUNNING -> State.UPDATING.active(done).since(rollout.startedEpochMillis());
            case ROLLING_BACK -> State.UPDATING.active("Takes the update to " + rollout.version() + " back.");
            case PAUSED -> State.UPDATE_PAUSED.warning(Condition.sentence(done + " Paused", rollout.reason()));
            case WAITING ->
                new Condition(
                        State.UPDATE_WAITING,
                        stalled ? Severity.WARNING : Severity.ACTIVE,
                        Condition.sentence(done + " Waiting", rollout.reason()),
                        null);
            case FAILED -> State.UPDATE_FAILED.warning(failureText(rollout)).since(rollout.changedEpochMillis());
            case IDLE, SCHEDULED, COMPLETED, ABORTED, UNDONE -> Condition.HEALTHY;
        };
    }

    /// Returns the sentence that says why a rollout failed. It names the Director if the rollout has a step,
    /// which it has while that Director is back at its previous version.
    private static String failureText(RolloutProgress rollout) {
        var failed = "The update to " + rollout.version() + " failed";
        var step = rollout.step();
        return step == null
                ? Condition.sentence(failed, rollout.reason())
                : Condition.sentence(failed + " on " + step.director() + ", which was rolled back", step.text());
    }

    private Condition byDrift() {
        var outdated = in(State.OUTDATED_CONFIGURATION);
        return outdated.isEmpty()
                ? Condition.HEALTHY
                : State.OUTDATED_CONFIGURATION.warning(
                        subject(outdated, "does", "do") + " not run the current configuration.");
    }

    private Condition byCertificate(long now) {
        var first = expiry.certificates().stream()
                .filter(validity -> validity.isExpiring(Instant.ofEpochMilli(now)))
                .min(ValidityPeriod.BY_END);
        if (first.isEmpty()) {
            return Condition.HEALTHY;
        }
        long end = first.get().notAfter().toEpochMilli();
        return end <= now
                ? State.CERTIFICATE_EXPIRING
                        .error("Its certificate has expired.")
                        .since(end)
                : State.CERTIFICATE_EXPIRING.warning("Its certificate" + expiresIn(end - now));
    }

    private Condition byTokens(long now) {
        if (!expiry.tokensRequired() || quorum == Quorum.FORMING || quorum == Quorum.AWAITING_CONFIGURATION) {
            return Condition.HEALTHY;
        }
        var token = expiry.token();
        if (token == null || token.expires() <= now) {
            return expiry.hasIssuers()
                    ? Condition.HEALTHY
                    : State.NO_VALID_TOKEN.error("No token is valid. Requests that need one are refused.");
        }
        long left = token.expires() - now;
        return left > TOKEN_WARNING_MILLIS
                ? Condition.HEALTHY
                : State.TOKEN_EXPIRING.warning("Token " + token.name() + expiresIn(left) + " Extend or replace it.");
    }

    private static String expiresIn(long millis) {
        long days = Math.ceilDiv(millis, DAY_MILLIS);
        return " expires within " + (days == 1 ? "a day." : days + " days.");
    }

    private String servingText() {
        return serving + " of " + directors.size() + " Directors " + (serving == 1 ? "takes" : "take") + " traffic.";
    }

    private List<DirectorName> in(State... states) {
        var wanted = List.of(states);
        return directors.entrySet().stream()
                .filter(each -> wanted.contains(each.getValue().state()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Stream<Long> times(State state) {
        return directors.values().stream()
                .filter(each -> each.state() == state)
                .map(Condition::sinceEpochMillis)
                .filter(Objects::nonNull);
    }

    private static String subject(List<DirectorName> names, String singular, String plural) {
        return switch (names.size()) {
            case 1 -> names.getFirst() + " " + singular;
            case 2 -> names.getFirst() + " and " + names.getLast() + " " + plural;
            default -> names.size() + " Directors " + plural;
        };
    }
}
