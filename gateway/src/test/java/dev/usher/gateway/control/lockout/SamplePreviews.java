package dev.usher.gateway.control.lockout;

import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.core.lockout.Lockouts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Previews for tests of an API without a data plane.
public final class SamplePreviews {
    private SamplePreviews() {}

    /// That of a gateway which has had no sender for a day.
    public static CompletableFuture<LockoutPreview> withoutSenders(ProposedRows rows) {
        var answers = new GatewayAnswers(false);
        answers.answered().put(GatewayInstance.parse("edge-1"), new Lockouts(List.of(), 0, Map.of(), null, false));
        return CompletableFuture.completedFuture(LockoutPreview.of(answers, Map.of()));
    }
}
