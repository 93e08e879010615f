/// Holds what `app` gives the data plane: event loops, snapshots, meters, logs and options.
@NullMarked
package dev.usher.gateway.data.environment;

import org.jspecify.annotations.NullMarked;
