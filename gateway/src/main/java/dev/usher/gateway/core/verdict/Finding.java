package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One thing that an operator should know about a gateway's traffic. *Immutable.*
///
/// @param rate for one second
public record Finding(
        State state,
        Severity severity,
        Subject subject,
        Words words,
        double rate,
        TrafficUnit unit,
        @Nullable Long secondsUntilFull) {
    public static final Comparator<Finding> WORST_FIRST = Comparator.comparing(Finding::severity)
            .thenComparing(Finding::state)
            .thenComparing(Finding::rate, Comparator.reverseOrder());

    /// The worst first.
    public enum State {
        LOSING,
        REFUSING,
        HOLDING,
        SPOOLING,
        ON_FALLBACK,
        DIRECTORS_OUT,
        /// A gateway on the store gives no current figures.
        STALE,
        /// Nothing would show that a Director is gone, or its closes confirm syslog poorly.
        UNCHECKED,
        ALL_DELIVERED
    }

    /// The worst first.
    public enum Severity {
        ERROR,
        WARNING,
        /// Intended, over, or mending itself.
        ACTIVE,
        OK
    }

    /// What a finding concerns.
    ///
    /// @param code that of a [Trouble]
    /// @param sender the address of one that is affected
    public record Subject(
            @Nullable ListenerName listener,
            List<ClusterName> clusters,
            @Nullable String code,
            @Nullable String sender,
            @Nullable DirectorName director) {
        public static final Subject GATEWAY = new Subject(null, List.of(), null, null, null);
    }

    /// None of them has a sender's address, which not every user may see.
    ///
    /// @param cause without figures that change
    public record Words(String cause, String effect, String nextStep) {}

    public String text() {
        return words.cause + ": " + words.effect;
    }

    public boolean needsAttention() {
        return severity == Severity.ERROR || severity == Severity.WARNING;
    }
}
