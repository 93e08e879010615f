/// Handlers and responses that only show what happened: status, traffic, `explain` and the activity log.
@NullMarked
package dev.usher.gateway.control.api.resource.diagnostics;

import org.jspecify.annotations.NullMarked;
