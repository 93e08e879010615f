/// A clock that tests advance themselves, waiting for conditions, and free ports. Used by the tests of both
/// modules through this module's test jar.
@NullMarked
package dev.usher.foundation.time;

import org.jspecify.annotations.NullMarked;
