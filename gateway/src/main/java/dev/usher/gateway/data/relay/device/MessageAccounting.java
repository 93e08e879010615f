package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.MessageLedger.Place;
import dev.usher.gateway.data.state.TrafficCounters.Count;

/// Counts messages both in the metrics of their listener and in the ledger of their cluster. *Confined to one event
/// loop.*
///
/// @param replays whether the messages are copies from the spool, which reports their moves to the listener's ledger
public record MessageAccounting(MessageCounters listener, DirectorSelector cluster, boolean replays) {

    public MessageAccounting(MessageCounters listener, DirectorSelector cluster) {
        this(listener, cluster, false);
    }

    /// Reports a move that no [Outcome] stands for.
    public void move(Place from, Place to, long messages) {
        if (!replays) {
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
        } else if (outcome == Outcome.POSSIBLY_LOST || outcome == Outcome.DROPPED && replays) {
            listener.ledger.addPossiblyLost(messages);
        } else if (outcome == Outcome.DROPPED) {
            move(Place.MEMORY, Place.DROPPED, messages);
        }
    }
}
