/// What the control plane and the data plane know of the heap that they share.
@NullMarked
package dev.usher.gateway.core.memory;

import org.jspecify.annotations.NullMarked;
