/// Merges the configuration file with the store and applies the result to snapshots, rosters and the control channel.
/// Also keeps the store copy and the heartbeat. Used by `app`; imports neither the API nor the data plane.
@NullMarked
package dev.usher.gateway.control.reconcile;

import org.jspecify.annotations.NullMarked;
