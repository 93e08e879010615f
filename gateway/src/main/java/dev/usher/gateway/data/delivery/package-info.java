/// What the ways of delivery (`tcp`, `otlp` and `udp`) share: where each batch is, when it goes to the `spool`, and
/// when a Director has confirmed or failed. Begin with [Backlog], [Overflow] and [Receipt]. The relays give all these
/// packages sockets, timers and the time through interfaces, so that they can run in a simulation.
@NullMarked
package dev.usher.gateway.data.delivery;

import org.jspecify.annotations.NullMarked;
