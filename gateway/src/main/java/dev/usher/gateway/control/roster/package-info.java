/// Reads the roster of each cluster through a Hazelcast client. `control.reconcile`
/// starts the watchers, and passes what they read to `control.cluster`.
@NullMarked
package dev.usher.gateway.control.roster;

import org.jspecify.annotations.NullMarked;
