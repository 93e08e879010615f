package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.MessageLedger.Place;
import dev.usher.gateway.data.state.TrafficCounters.Count;

/// Counts messages both in the metrics of their listener and in the ledger of their cluster. *Confined to one event
/// loop.*
///
/// @param home where the ledger has the messages until they are settled; the spool reports its own moves
public record MessageAccounting(MessageCounters listener, DirectorSelector cluster, Place home) {

    public MessageAccounting(MessageCounters listener, DirectorSelector cluster) {
        this(listener, cluster, Place.MEMORY);
    }

    /// Reports a move that no [Outcome] stands for.
    void move(Place from, Place to, long messages) {
        if (home == Place.MEMORY) {
            listener.ledger.move(from, to, messages);
        }
    }

    public void count(Outcome outcome, long messages) {
        if (messages == 0) {
            return;
        }
        enterInLedger(outcome, messages);
        listener.of(outcome).add(messages);
        switch (outcome) {
            case RECEIVED -> cluster.count(Count.MESSAGES_IN, messages);
            case RELAYED -> cluster.count(Count.MESSAGES_HANDED_OVER, messages);
            case POSSIBLY_DUPLICATED -> cluster.count(Count.MESSAGES_POSSIBLY_DUPLICATED, messages);
            case POSSIBLY_LOST, DROPPED -> cluster.count(Count.MESSAGES_FAILED, messages);
            case TRUNCATED -> {}
        }
    }

    private void enterInLedger(Outcome outcome, long messages) {
        if (outcome == Outcome.RECEIVED) {
            listener.ledger.receive(messages);
        } else if (outcome == Outcome.POSSIBLY_LOST || outcome == Outcome.DROPPED && home == Place.SPOOL) {
            listener.ledger.addPossiblyLost(messages);
        } else if (outcome == Outcome.DROPPED) {
            move(Place.MEMORY, Place.DROPPED, messages);
        }
    }
}
