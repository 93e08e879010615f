/// Finds out which roster protocol the running sidecars of a cluster use, and which members they have. Sidecars and
/// gateways ask to choose a protocol, and to notice that they stay apart. May import `protocol`, `mesh` and `time`.
@NullMarked
package dev.usher.membership.discovery;

import org.jspecify.annotations.NullMarked;
