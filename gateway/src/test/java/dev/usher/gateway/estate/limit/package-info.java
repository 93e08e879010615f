/// Runs gateways with many Devices before a real nginx or HAProxy that limits their requests.
@NullMarked
package dev.usher.gateway.estate.limit;

import org.jspecify.annotations.NullMarked;
