/// Open WebSockets, to which `h1` and `h2` hand an exchange over when its Director has agreed.
@NullMarked
package dev.usher.gateway.data.relay.http.websocket;

import org.jspecify.annotations.NullMarked;
