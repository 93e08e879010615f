package dev.usher.gateway.control.store;

import dev.usher.gateway.core.model.DirectorName;

/// An operator's drain of one Director: it gets no new exchanges until it is undrained.
///
/// @param user e-mail address of the operator
/// @param deadlineEpochMillis when exchanges still in flight are cut, by the database's clock
/// @param forced whether the drain may leave the cluster without a quorum
public record DrainRow(
        DirectorName director, String user, long deadlineEpochMillis, boolean forced, long createdEpochMillis) {}
