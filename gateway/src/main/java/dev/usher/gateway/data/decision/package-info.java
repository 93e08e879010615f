/// Records what was decided about an exchange, for the access log and for `explain`.
@NullMarked
package dev.usher.gateway.data.decision;

import org.jspecify.annotations.NullMarked;
