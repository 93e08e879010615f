/// Samples the traffic of clusters and Directors, and keeps its recent history.
@NullMarked
package dev.usher.gateway.data.traffic;

import org.jspecify.annotations.NullMarked;
