/// Tests of what the TCP and UDP relays share.
@NullMarked
package dev.usher.gateway.data.relay.device;

import org.jspecify.annotations.NullMarked;
