/// Builds the data plane, and binds, replaces and closes the sockets of its listeners. Used by `app`.
@NullMarked
package dev.usher.gateway.data.server;

import org.jspecify.annotations.NullMarked;
