/// The sockets that the gateway listens on, and the counts of each listener's open connections. The pipeline decides
/// with them what to accept.
@NullMarked
package dev.usher.gateway.data.ingress;

import org.jspecify.annotations.NullMarked;
