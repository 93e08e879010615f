/// Checks the health of every Director and records it in `data.director`, from where the balancer reads it.
/// Started by `app`; the pipeline reports endpoints that fail or were ejected.
@NullMarked
package dev.usher.gateway.data.director.health;

import org.jspecify.annotations.NullMarked;
