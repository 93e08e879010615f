/// Runs the real delivery core, datagram relay and spool against simulated sockets, Directors, time and disk. One
/// schedule is confined to one thread. Begin with [DeliverySimulation].
@NullMarked
package dev.usher.gateway.data.delivery.simulation;

import org.jspecify.annotations.NullMarked;
