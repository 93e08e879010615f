/// Brings the queues of a spool back to backlogs. Begin with [Replays] and [Replay]. It imports no way of delivery.
/// [QueueRules] has what differs between the kinds of queues.
@NullMarked
package dev.usher.gateway.data.delivery.replay;

import org.jspecify.annotations.NullMarked;
