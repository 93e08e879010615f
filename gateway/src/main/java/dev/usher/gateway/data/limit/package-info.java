/// Rate limits, and the shedding of load while the gateway is overloaded. Asked for each connection and request;
/// imports only `core` and the clock.
@NullMarked
package dev.usher.gateway.data.limit;

import org.jspecify.annotations.NullMarked;
