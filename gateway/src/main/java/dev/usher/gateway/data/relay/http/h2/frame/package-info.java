/// Reads and writes HTTP/2 frames and header blocks for `h2`. It imports `message`, and knows no exchange.
@NullMarked
package dev.usher.gateway.data.relay.http.h2.frame;

import org.jspecify.annotations.NullMarked;
