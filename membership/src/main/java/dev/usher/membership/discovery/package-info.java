/// Finds out which roster protocol the running sidecars of a cluster use. Sidecars ask before they join, and
/// gateways before they open another Hazelcast client. May import `protocol`, `mesh` and `time`.
@NullMarked
package dev.usher.membership.discovery;

import org.jspecify.annotations.NullMarked;
