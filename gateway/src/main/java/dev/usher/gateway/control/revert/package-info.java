/// Takes back an update that the activity log has recorded. The management API calls it. It may import the editors of
/// clusters, tokens and Devices, whose ordinary changes it plans, and the rollouts, of which it must start none.
@NullMarked
package dev.usher.gateway.control.revert;

import org.jspecify.annotations.NullMarked;
