/// Finds the Directors of pools in DNS. Started by `app`; `control.reconcile` asks it before each publication, and the
/// API reads its results from `control.cluster`.
@NullMarked
package dev.usher.gateway.control.discovery;

import org.jspecify.annotations.NullMarked;
