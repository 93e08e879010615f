package dev.usher.gateway.data.tally;

import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.core.verdict.TroubleWords;

/// The sum of one listener's tallies in the current step. *Thread-safe:* one monitor, which an event loop takes once in
/// a step, and for each connection that it refuses.
public final class SharedTally {
    public final KnownSenders known = new KnownSenders();
    private ListenerTally sum = new ListenerTally(known);

    public synchronized void add(ListenerTally part) {
        sum.addAll(part);
    }

    public synchronized void onConnectionRefused(IpAddress source, StageResult.Rejected<?> rejected) {
        if (TroubleWords.of(rejected.cause()).nature() != TroubleWords.Nature.PLANNED) {
            sum.onFailed(
                    Trouble.of(false, rejected.cause().code(), TrafficUnit.CONNECTIONS, rejected.routed()),
                    source,
                    rejected.token(),
                    0);
        }
    }

    /// Begins the next step.
    public synchronized ListenerTally take() {
        var taken = sum;
        // A tally reports a sender at its first message only, which may have come before the previous step had ended.
        taken.addresses.all().forEach((address, counts) -> {
            if (counts.noted) {
                known.onSeen(address);
            }
        });
        sum = new ListenerTally(known);
        return taken;
    }
}
