/// What the TCP and UDP relays share: the two ways to tell a Director the address of a Device.
@NullMarked
package dev.usher.gateway.data.relay.device;

import org.jspecify.annotations.NullMarked;
