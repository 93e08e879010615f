/// Active health checks of Directors over HTTP, TCP and gRPC, with blocking sockets on virtual threads. The
/// sidecar checks its own Director, a gateway each Director that it may pick; both decide independently.
@NullMarked
package dev.usher.foundation.probe;

import org.jspecify.annotations.NullMarked;
