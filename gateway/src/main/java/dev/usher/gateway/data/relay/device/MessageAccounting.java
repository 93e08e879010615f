package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.TrafficCounters.Count;

/// Counts messages both in the metrics of their listener and in the ledger of their cluster. *Confined to one event
/// loop.*
public record MessageAccounting(MessageCounters listener, DirectorSelector cluster) {
    public void count(Outcome outcome, long messages) {
        if (messages == 0) {
            return;
        }
        listener.of(outcome).add(messages);
        switch (outcome) {
            case RECEIVED -> cluster.count(Count.MESSAGES_IN, messages);
            case RELAYED -> cluster.count(Count.MESSAGES_HANDED_OVER, messages);
            case POSSIBLY_DUPLICATED -> cluster.count(Count.MESSAGES_POSSIBLY_DUPLICATED, messages);
            case POSSIBLY_LOST, DROPPED -> cluster.count(Count.MESSAGES_FAILED, messages);
            case TRUNCATED -> {}
        }
    }
}
