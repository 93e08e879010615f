/// Applies changed configuration files and certificates to a running gateway, and replaces its listeners.
/// Used by `app`; may import the data plane and `app.process`.
@NullMarked
package dev.usher.gateway.app.reload;

import org.jspecify.annotations.NullMarked;
