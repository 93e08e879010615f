/// Sends the exports that `data.delivery` makes of syslog messages, as HTTP requests of the gateway's own.
@NullMarked
package dev.usher.gateway.data.relay.http.logs;

import org.jspecify.annotations.NullMarked;
