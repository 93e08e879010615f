/// Relays TCP connections byte for byte, and reads what may come before the bytes: a PROXY header and a token.
/// `data.pipeline` decides on a connection and then starts a [TcpRelay] for it.
@NullMarked
package dev.usher.gateway.data.relay.tcp;

import org.jspecify.annotations.NullMarked;
