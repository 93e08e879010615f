package dev.usher.gateway.data.relay.http;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.relay.http.exchange.BodyCopyBudget;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import java.util.Random;

/// Creates relays that behave the same in every run.
public final class TestRelays {

    private TestRelays() {}

    public static HttpRelay create(Ticker ticker, int heldBytesMax) {
        return new HttpRelay(
                ticker,
                new Random(7),
                heldBytesMax,
                new BodyCopyBudget(heldBytesMax, () -> true),
                new UnfinishedInputBudget(heldBytesMax));
    }
}
