package dev.usher.gateway.control.cluster;

import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.protocol.proto.Status;

/// Latest status that a Director's sidecar reported over its control stream to this gateway. *Immutable.*
///
/// Only its step of a rollout takes a Director out of rotation; otherwise its entry in the roster does.
///
/// @param version the Director's version; empty when the sidecar does not know it
/// @param configRevision revision of the configuration that it runs; 0 while there is none
/// @param sidecarsPresent how many sidecars of its cluster it sees, itself included
/// @param sidecarsConfigured how many sidecars its configuration lists
/// @param updateStatus the part of its message that rollouts and growth need
/// @param atNanos when it was received, by the monotonic clock
public record SidecarStatusReport(
        DirectorRosterEntry.State state,
        String version,
        long configRevision,
        int sidecarsPresent,
        int sidecarsConfigured,
        Status updateStatus,
        long atNanos) {}
