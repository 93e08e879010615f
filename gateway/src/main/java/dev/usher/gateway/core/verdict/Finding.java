package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One thing that an operator should know about a gateway's traffic. *Immutable.*
///
/// @param rate how much traffic is affected each second, in `unit`
public record Finding(
        State state,
        Severity severity,
        Subject subject,
        Words words,
        double rate,
        TrafficUnit unit,
        @Nullable Long secondsUntilFull,
        Circumstances circumstances) {
    public static final Comparator<Finding> WORST_FIRST = Comparator.comparing(Finding::severity)
            .thenComparing(Finding::state)
            .thenComparing(Finding::rate, Comparator.reverseOrder());

    /// Creates a finding that has not ended, is not the effect of another finding, and quotes no Director.
    public Finding(
            State state,
            Severity severity,
            Subject subject,
            Words words,
            double rate,
            TrafficUnit unit,
            @Nullable Long secondsUntilFull) {
        this(state, severity, subject, words, rate, unit, secondsUntilFull, new Circumstances(false, null, null));
    }

    /// Creates a note, which is a finding without figures that changes no exit code.
    public static Finding note(State state, Subject subject, Words words) {
        return new Finding(state, Severity.ACTIVE, subject, words, 0, TrafficUnit.MESSAGES, null);
    }

    /// What a finding says is happening to traffic or to the gateway. The worst state comes first.
    public enum State {
        LOSING,
        REFUSING,
        HOLDING,
        SPOOLING,
        ON_FALLBACK,
        DIRECTORS_OUT,
        /// The figures of other gateways are missing, because a gateway gives no current ones or the
        /// store does not work.
        STALE,
        /// The gateway or its configuration needs care. For example, a token or a certificate expires
        /// soon, a reload was rejected or has locked senders out, sidecars share a key, exports are
        /// not split, or the gateway is isolated.
        UPKEEP,
        /// A rate limit, or the fair shares of a full cluster, hold a sender back.
        SLOWED,
        /// Nothing would show that a Director is gone or misreads messages, or its closes confirm syslog poorly.
        UNCHECKED,
        ALL_DELIVERED
    }

    /// How urgently a finding needs an operator's attention. The worst severity comes first.
    public enum Severity {
        ERROR,
        WARNING,
        /// The finding is a note that does not count as needing attention. What it reports is, for
        /// example, intended, over, mending itself, or only advice.
        ACTIVE,
        OK
    }

    /// The listener, clusters, sender and Director that a finding concerns.
    ///
    /// @param code the code of the [Trouble] or other condition
    /// @param sender the address of one affected sender
    public record Subject(
            @Nullable ListenerName listener,
            List<ClusterName> clusters,
            @Nullable String code,
            @Nullable String sender,
            @Nullable DirectorName director) {
        public static final Subject GATEWAY = new Subject(null, List.of(), null, null, null);
    }

    /// The texts of a finding: its cause, its effect, and what to do next. No text has a sender's address,
    /// which not every user may see.
    ///
    /// @param cause what has gone wrong, without any figures that change
    public record Words(String cause, String effect, String nextStep) {}

    /// Further facts about a finding: whether it is over, what it follows from, and what a Director has said.
    ///
    /// @param ended whether the trouble happened in the last minute, and has stopped
    /// @param effectOf the cause text of the finding below which this one is shown; null if it stands by itself
    /// @param quote the words of the subject's Director, which are untrusted text
    public record Circumstances(
            boolean ended,
            @Nullable String effectOf,
            @Nullable String quote) {}

    public Finding asEffectOf(Finding origin) {
        var linked = new Circumstances(circumstances.ended, origin.words.cause, circumstances.quote);
        return new Finding(state, severity, subject, words, rate, unit, secondsUntilFull, linked);
    }

    public String text() {
        return words.cause + ": " + words.effect;
    }

    public boolean needsAttention() {
        return severity == Severity.ERROR || severity == Severity.WARNING;
    }
}
