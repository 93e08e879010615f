package dev.usher.gateway.control.cluster;

import dev.usher.gateway.core.model.DirectorName;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Tells the control channel which sidecars should be drained. *Thread-safe;* no call blocks.
public interface SidecarDrainTargets {

    /// What the store says about one Director.
    ///
    /// @param commandEpochMillis changes with each drain or undrain, also with one that is repeated
    record Target(boolean drained, long commandEpochMillis) {}

    /// As last read; null while this gateway cannot tell.
    @Nullable
    Target target(DirectorName director);

    /// Asks the store whether the Director is drained now; fails while the store is unavailable.
    CompletableFuture<Boolean> readDrained(DirectorName director);
}
