package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ListenerName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The spool of one listener. The counts are messages since the start of the process, and in every status
/// `adopted + written = messages + replayed + damaged`.
///
/// @param protocol `tcp` or `udp`
/// @param orphaned whether no listener uses the folder, so that nothing in it is replayed
/// @param sizeBytes the limit; 0 if it is not known
/// @param bytes what the segments take, also those that another process still owns
/// @param messages on disk and not confirmed
/// @param waiting handed to the spool, and not on disk yet
/// @param oldestArrival of the backlog; null if there is none
/// @param adopted found on disk, where another process had left them
/// @param replayed also those that were discarded, or were aside and gave way
/// @param dropped given up because the spool was full or could not be written, or discarded
/// @param fault why the disk cannot be used; null if it can
/// @param aside the part of `messages` that stays refused, and is set aside
/// @param asideBytes their part of `bytes`
public record SpoolStatus(
        ListenerName listener,
        String protocol,
        String folder,
        boolean orphaned,
        long sizeBytes,
        long bytes,
        long messages,
        long waiting,
        @Nullable Instant oldestArrival,
        long adopted,
        long written,
        long replayed,
        long damaged,
        long dropped,
        @Nullable String fault,
        long aside,
        long asideBytes) {
    /// What is aside keeps its room while it takes less than this part of the spool.
    public static final int ASIDE_KEPT_SHARE = 256;

    /// The messages that wait for a Director, and are not aside.
    public long backlog() {
        return messages - aside;
    }
}
