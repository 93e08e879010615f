/// A proposed change, and the senders that it would lock out. The control plane asks, the data plane answers.
@NullMarked
package dev.usher.gateway.core.lockout;

import org.jspecify.annotations.NullMarked;
