/// Reads the headers of NetFlow, IPFIX and sFlow datagrams, and keeps the templates of exporters so that they can be
/// sent to another Director. Used by `data.relay.datagram`; has no sockets and no clock.
@NullMarked
package dev.usher.gateway.data.relay.flow;

import org.jspecify.annotations.NullMarked;
