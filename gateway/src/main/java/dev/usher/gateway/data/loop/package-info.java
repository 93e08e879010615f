/// The verticle of an event loop, and what the exchanges of one event loop or one listener share: settings, limits,
/// memory, and the clusters of the current snapshot with their connection pools.
@NullMarked
package dev.usher.gateway.data.loop;

import org.jspecify.annotations.NullMarked;
