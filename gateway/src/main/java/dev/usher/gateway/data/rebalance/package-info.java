/// Moves long-lived streams to Directors that have too few. It runs beside the traffic, on a timer.
@NullMarked
package dev.usher.gateway.data.rebalance;

import org.jspecify.annotations.NullMarked;
