/// Encodes records as JSON, for the responses and events of the management API. Imports only core.
@NullMarked
package dev.usher.gateway.control.api.json;

import org.jspecify.annotations.NullMarked;
