/// The sockets that the gateway listens on, and the limit of open files.
@NullMarked
package dev.usher.gateway.data.ingress;

import org.jspecify.annotations.NullMarked;
