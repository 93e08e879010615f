/// The main class, and the start and shutdown of a gateway, which `Gateway` assembles from verticles and plain
/// constructors. Started by operators; no other package of the product imports it.
@NullMarked
package dev.usher.gateway.app;

import org.jspecify.annotations.NullMarked;
