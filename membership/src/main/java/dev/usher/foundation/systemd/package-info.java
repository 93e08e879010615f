/// Tells systemd the state of a service.
@NullMarked
package dev.usher.foundation.systemd;

import org.jspecify.annotations.NullMarked;
