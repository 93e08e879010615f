/// Decides, for syslog and datagrams alike, where each batch is, in which order a source's batches leave, when a
/// Director has confirmed or failed, and what the ledger says. Begin with [Backlog], [Overflow], [Receipt] and
/// [Replay]. The relays give it sockets, timers and the time through interfaces, so that it can run in a simulation.
@NullMarked
package dev.usher.gateway.data.delivery;

import org.jspecify.annotations.NullMarked;
