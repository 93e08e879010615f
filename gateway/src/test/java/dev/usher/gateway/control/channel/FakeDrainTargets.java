package dev.usher.gateway.control.channel;

import dev.usher.gateway.control.cluster.SidecarDrainTargets;
import dev.usher.gateway.core.model.DirectorName;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The same target for every Director; none until a command is stored. *Thread-safe* for one writer.
final class FakeDrainTargets implements SidecarDrainTargets {

    volatile boolean reachable = true;
    private volatile @Nullable Target target;
    private long commands;

    void store(boolean drained) {
        target = new Target(drained, ++commands);
    }

    @Override
    public @Nullable Target target(DirectorName director) {
        return target;
    }

    @Override
    public CompletableFuture<Boolean> readDrained(DirectorName director) {
        return reachable
                ? CompletableFuture.completedFuture(
                        Objects.requireNonNull(target).drained())
                : CompletableFuture.failedFuture(new IOException("unreachable"));
    }
}
