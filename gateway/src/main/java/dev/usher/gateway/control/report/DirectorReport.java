package dev.usher.gateway.control.report;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.AnswerCounts;
import dev.usher.gateway.core.status.DirectorStatus;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What one gateway process tells the others about Directors. Other releases read it, so components may be
/// added, but not changed. *Immutable.*
///
/// @param sequence a number that differs in each report after a recent drain or undrain, so that the stored row
///     is as fresh as its figures
/// @param replaced whether another process has taken over, whose report includes these loads
/// @param drains the operators' drains that the process had applied before it counted. Each is identified by
///     its deadline in milliseconds since the epoch, which is the same at all gateways.
record DirectorReport(
        long sequence,
        boolean replaced,
        Map<DirectorName, Long> drains,
        Map<DirectorName, Load> loads,
        Map<DirectorName, Figures> figures) {

    /// The exchanges in flight to one Director, which a drain waits for, at a process and at those that it has
    /// replaced.
    record Load(long inFlight) {
        static final Load NONE = new Load(0);

        Load plus(long more) {
            return new Load(inFlight + more);
        }
    }

    /// The health and the traffic counts of one Director at one process; see [DirectorStatus].
    record Figures(
            boolean eligible,
            String health,
            String reason,
            long requests,
            long failures,
            long faults,
            Map<ServiceName, AnswerCounts> answers,
            long messages,
            long carriers) {

        static Figures of(Eligibility eligibility, DirectorStatus status) {
            return new Figures(
                    eligibility == Eligibility.ELIGIBLE,
                    status.health(),
                    status.reason(),
                    status.requests(),
                    status.failures(),
                    status.faults(),
                    status.answers(),
                    status.messages(),
                    status.carriers());
        }
    }

    /// Whether the reporting process has applied exactly this drain of the Director, or has none if `drain` is
    /// null.
    ///
    /// @param drain the drain's deadline in epoch milliseconds, which identifies it; null for none
    boolean hasApplied(DirectorName director, @Nullable Long drain) {
        return Objects.equals(drains.get(director), drain);
    }

    /// Returns the exchanges in flight to the Director at the reporting process. The count is at least one
    /// until the process has applied `drain`, as it may begin an exchange at any moment.
    Load load(DirectorName director, @Nullable Long drain) {
        var load = loads.getOrDefault(director, Load.NONE);
        return load.inFlight == 0 && drain != null && !hasApplied(director, drain) ? load.plus(1) : load;
    }
}
