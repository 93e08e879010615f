/// Finds out which members the running sidecars of a cluster have. Sidecars and gateways ask in order to notice that
/// they stay apart. May import `protocol`, `mesh` and `time`.
@NullMarked
package dev.usher.membership.discovery;

import org.jspecify.annotations.NullMarked;
