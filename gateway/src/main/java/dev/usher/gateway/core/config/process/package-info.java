/// The settings of the gateway process: its own addresses, operators, store, logs and traces.
///
/// `app` builds the gateway from them. They know nothing of listeners and clusters.
@NullMarked
package dev.usher.gateway.core.config.process;

import org.jspecify.annotations.NullMarked;
