/// Tells systemd the state of a service.
@NullMarked
package dev.usher.membership.systemd;

import org.jspecify.annotations.NullMarked;
