package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;

/// What one gateway process finds of the Director that soaks. It is stored as JSON, and a later version may add fields.
/// *Immutable.*
///
/// @param step the id of the step that soaks; for a report on the old version's ports, [#drainOf] that id; else empty
/// @param traffic the Director's traffic in the soak; it has an ejection only while another Director is healthy at this
///     gateway
/// @param failingMillis for how long in all the Director was unhealthy beside a healthy one, since this gateway last
///     reached none; 0 unless that is so now
/// @param ports for each service that was tried, whether it accepted a connection
/// @param closedMillis for how long without a break the Director has passed its checks while a required port was closed
/// @param repeatsSoak whether this gateway has lost all Directors so recently that its senders have not had a whole
/// soak
/// @param early whether this gateway has held the Director out of rotation less than a soak ago
public record SoakReport(
        String step,
        TrafficSinceReturn traffic,
        boolean healthy,
        long failingMillis,
        Map<ServiceName, Boolean> ports,
        long closedMillis,
        boolean repeatsSoak,
        boolean early) {

    public static final SoakReport NONE =
            new SoakReport("", TrafficSinceReturn.NONE, false, 0, Map.of(), 0, false, false);

    static String drainOf(String stepId) {
        return stepId + "/drain";
    }

    /// A report as a coordinator has it.
    ///
    /// @param gateway the name of the gateway that made the report; empty for the coordinator's own
    /// @param live whether that gateway's process may still have traffic for the cluster
    public record Received(String gateway, SoakReport report, boolean live, long ageMillis) {
        public Received notLive() {
            return new Received(gateway, report, false, ageMillis);
        }

        public Received withAge(long millis) {
            return new Received(gateway, report, live, millis);
        }
    }
}
