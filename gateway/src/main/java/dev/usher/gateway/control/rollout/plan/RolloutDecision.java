package dev.usher.gateway.control.rollout.plan;

import dev.usher.membership.protocol.proto.Update;
import org.jspecify.annotations.Nullable;

/// The record to store, and the order to send to the Director of its open step once it is stored. *Immutable.*
record RolloutDecision(Rollout rollout, Update.@Nullable Order order) {
    static RolloutDecision withoutOrder(Rollout rollout) {
        return new RolloutDecision(rollout, null);
    }
}
