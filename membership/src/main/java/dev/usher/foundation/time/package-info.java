/// Clocks, timers and retry delays. No other package of either module reads the time or schedules tasks by
/// itself, so that tests can pass in a fake clock.
@NullMarked
package dev.usher.foundation.time;

import org.jspecify.annotations.NullMarked;
