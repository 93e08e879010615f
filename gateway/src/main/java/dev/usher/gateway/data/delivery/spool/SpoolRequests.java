package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.delivery.spool.SpoolRequest.State;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Takes the [SpoolRequest]s of a spool, one at a time, and answers them. *Confined to the spool's thread.*
final class SpoolRequests {
    private final SpoolDisk disk;
    private final Collection<SpoolQueue> queues;
    private final AsideSchedule aside;
    private final Ticker ticker;
    private @Nullable SpoolRequest running;
    private long discardedBefore;
    private boolean cleanedUp;

    /// Creates the handler for the requests of one spool.
    ///
    /// @param queues a live view of all the spool's queues
    SpoolRequests(SpoolDisk disk, Collection<SpoolQueue> queues, AsideSchedule aside, Ticker ticker) {
        this.disk = disk;
        this.queues = queues;
        this.aside = aside;
        this.ticker = ticker;
    }

    /// Reports the progress of the running request, or else looks for a new request and begins it. Call it once a
    /// second.
    ///
    /// @param ownsAllSegments false during a takeover, when this process could do only a part of the work
    void poll(boolean ownsAllSegments) {
        if (running != null) {
            answer(running, State.TAKEN);
        } else if (ownsAllSegments && !disk.closed) {
            // An earlier process may have been killed during a discard.
            cleanedUp = cleanedUp || disk.storage.tryDelete(disk.folder.resolve(SegmentFilter.COPY_NAME));
            try {
                SpoolRequest.findAll(disk.folder).forEach(this::consider);
            } catch (IOException failure) {
                disk.report(failure);
            }
        }
    }

    private void consider(SpoolRequest request) {
        long ageMillis = Math.abs(ticker.epochMillis() - request.epochMillis());
        if (ageMillis > SpoolRequest.SILENCE_MAX.toMillis()) {
            disk.storage.tryDelete(request.fileIn(disk.folder));
        } else if (running == null && request.state() == State.NEW && ageMillis <= SpoolRequest.VALIDITY.toMillis()) {
            discardedBefore = discarded();
            if (answer(request, State.TAKEN)) {
                begin(request);
            }
        }
    }

    private void begin(SpoolRequest request) {
        if (request.action() != SpoolRequest.Action.RETRY) {
            new SpoolDiscard(disk, queues, request, this::end).start();
            return;
        }
        if (request.source() == null) {
            aside.replayNow();
        } else {
            aside.replayNow(request.source());
        }
        end(State.DONE);
    }

    private void end(State outcome) {
        var request = Objects.requireNonNull(running);
        disk.reportLoss(
                discarded() - discardedBefore,
                "an operator has discarded " + (request.source() == null ? "them" : "those of " + request.source()));
        answer(request, outcome);
        running = null;
    }

    private long discarded() {
        return queues.stream()
                .filter(queue -> queue.id.isMain())
                .mapToLong(queue -> queue.target.discarded)
                .sum();
    }

    /// Renames the request's file to show `state` and the progress. Returns false if the file was withdrawn, or
    /// cannot be renamed.
    private boolean answer(SpoolRequest request, State state) {
        var next = new SpoolRequest(
                request.id(),
                request.action(),
                request.source(),
                state,
                ticker.epochMillis(),
                discarded() - discardedBefore);
        try {
            disk.storage.rename(request.fileIn(disk.folder), next.fileIn(disk.folder));
            running = next;
            return true;
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException failure) {
            disk.report(failure);
            return false;
        }
    }
}
