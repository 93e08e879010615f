/// The backlogs of UDP sockets. A [DatagramBacklog] delivers by UDP, and [SharedConnections] turns datagrams into
/// syslog
/// for any transport. It imports no other way of delivery.
@NullMarked
package dev.usher.gateway.data.delivery.udp;

import org.jspecify.annotations.NullMarked;
