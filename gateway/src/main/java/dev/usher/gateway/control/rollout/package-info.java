/// Carries out rolling updates: stores what `plan` decides, sends the orders to sidecars, holds Directors out of
/// rotation, and counts the traffic of each step. `app` starts it and the management API calls it. May import
/// the store, the state of clusters and the control channel.
@NullMarked
package dev.usher.gateway.control.rollout;

import org.jspecify.annotations.NullMarked;
