/// Holds the backlogs of UDP sockets. A [DatagramBacklog] delivers by UDP, and [SourceBacklogs] turns datagrams into
/// syslog for TCP or OTLP. It imports no other transport.
@NullMarked
package dev.usher.gateway.data.delivery.udp;

import org.jspecify.annotations.NullMarked;
