/// The listening sockets of the process, and TLS with senders and Directors.
@NullMarked
package dev.usher.gateway.data.net;

import org.jspecify.annotations.NullMarked;
