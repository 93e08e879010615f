/// Taps on live traffic, with their filters, limits and queues. The management API opens and reads them, and the
/// event loops fill them. Imports only `core` and the clock.
@NullMarked
package dev.usher.gateway.core.tap;

import org.jspecify.annotations.NullMarked;
