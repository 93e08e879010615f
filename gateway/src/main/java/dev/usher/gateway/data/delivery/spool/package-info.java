/// Keeps the messages of Devices on disk while no Director takes them: the file format, and the queues made of it.
///
/// The syslog and datagram relays append and replay; each spool has one thread for all its disk access. This package
/// knows nothing of sockets or Directors.
@NullMarked
package dev.usher.gateway.data.delivery.spool;

import org.jspecify.annotations.NullMarked;
