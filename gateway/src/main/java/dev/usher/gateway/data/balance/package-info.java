/// Chooses a Director for each exchange, by the cluster's balancing policy. Called by `data.upstream` and by
/// `explain`.
@NullMarked
package dev.usher.gateway.data.balance;

import org.jspecify.annotations.NullMarked;
