/// What the management API needs from the rest of the gateway, and its OpenAPI document. Filled in by app, which
/// starts the server of control.api.server with it.
@NullMarked
package dev.usher.gateway.control.api;

import org.jspecify.annotations.NullMarked;
