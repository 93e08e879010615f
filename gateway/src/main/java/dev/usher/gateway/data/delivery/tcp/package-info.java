/// Delivery of syslog by TCP: shared connections, and the rules by which a close confirms messages. Begin with
/// [TcpTransfers] and [CloseMachine]. It imports no other way of delivery.
@NullMarked
package dev.usher.gateway.data.delivery.tcp;

import org.jspecify.annotations.NullMarked;
