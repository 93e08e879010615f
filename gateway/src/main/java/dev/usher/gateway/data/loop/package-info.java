/// Holds the exchanges of each event loop, and what event loops share. Other threads reach them through [EventLoops].
@NullMarked
package dev.usher.gateway.data.loop;

import org.jspecify.annotations.NullMarked;
