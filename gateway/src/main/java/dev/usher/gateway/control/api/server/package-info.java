/// HTTP server of the management API, the console, the health endpoints and the metrics, with its limits,
/// authentication and routing. Started by app; calls the operations of control.api.resource.
@NullMarked
package dev.usher.gateway.control.api.server;

import org.jspecify.annotations.NullMarked;
