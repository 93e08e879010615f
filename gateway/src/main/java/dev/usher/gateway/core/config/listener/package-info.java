/// The settings of HTTP, TCP and UDP listeners, with their routes and limits.
///
/// The data plane applies them. They know clusters only by name.
@NullMarked
package dev.usher.gateway.core.config.listener;

import org.jspecify.annotations.NullMarked;
