package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;

/// Health, load and failure counts of one Director, as this gateway's data plane sees it at one moment.
///
/// @param healthy whether it is well, by the gateway's own health checks and live traffic alone
/// @param health the state's name: `healthy`, `slow`, `unhealthy`, `ejected` or `unknown`
/// @param reason why, as a text; may be empty
/// @param inFlight exchanges that it has now; in a drain one more while it may still hold spans
/// @param requests exchanges sent to it since the gateway started
/// @param failures how many of those it failed, refused or rejected
/// @param faults how many count against it; a rejection does only if its peers accept such requests
/// @param healthSinceEpochMillis since when it has this health, by the wall clock
/// @param answers of each service since the gateway started
/// @param checksPassed health checks that have passed since the last one that failed
/// @param messages syslog messages and datagrams that were written to it for the first time
/// @param carriers how many of `requests` were connections, sessions and exports that carried those messages
public record DirectorStatus(
        ClusterName cluster,
        DirectorName director,
        boolean healthy,
        String health,
        String reason,
        int inFlight,
        long requests,
        long failures,
        long faults,

        long healthSinceEpochMillis,
        DirectorRotationStatus rotation,
        Map<ServiceName, AnswerCounts> answers,
        long checksPassed,
        long messages,
        long carriers) {

    /// Without answers and messages.
    public DirectorStatus(
            ClusterName cluster,
            DirectorName director,
            boolean healthy,
            String health,
            String reason,
            int inFlight,
            long requests,
            long failures,
            long faults,
            long healthSinceEpochMillis,
            DirectorRotationStatus rotation) {
        this(
                cluster,
                director,
                healthy,
                health,
                reason,
                inFlight,
                requests,
                failures,
                faults,
                healthSinceEpochMillis,
                rotation,
                Map.of(),
                0,
                0,
                0);
    }

    public boolean slow() {
        return health.equals("slow");
    }

    /// Whether its health checks have taken it out.
    public boolean down() {
        return health.equals("unhealthy");
    }

    /// Whether a service is ejected, while another one, or the same as a last resort, gets new exchanges.
    public boolean servesWhileEjected() {
        return health.equals("ejected") && rotation.weight() > 0;
    }

    /// Whether it is slow and gets new exchanges all the same, as too few others are well.
    public boolean servesWhileSlow() {
        return slow() && rotation.weight() > 0;
    }
}
