/// The sockets that the gateway listens on, the counts of each listener's open connections, and the limit of open
/// files. The pipeline decides with them what to accept.
@NullMarked
package dev.usher.gateway.data.ingress;

import org.jspecify.annotations.NullMarked;
