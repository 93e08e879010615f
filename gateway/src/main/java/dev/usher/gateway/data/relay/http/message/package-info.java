/// Heads, bodies and error responses as all versions of HTTP have them. The other HTTP packages use it, and it
/// imports none of them.
@NullMarked
package dev.usher.gateway.data.relay.http.message;

import org.jspecify.annotations.NullMarked;
