/// What the TCP and UDP relays share: the choice of a Director, the counts of messages, and the two ways to tell a
/// Director the address of a Device. `data.upstream` implements the interfaces.
@NullMarked
package dev.usher.gateway.data.relay.device;

import org.jspecify.annotations.NullMarked;
