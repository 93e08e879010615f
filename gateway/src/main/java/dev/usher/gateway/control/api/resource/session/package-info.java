/// Handlers and responses for login sessions, and for the event stream that lasts as long as its credential.
@NullMarked
package dev.usher.gateway.control.api.resource.session;

import org.jspecify.annotations.NullMarked;
