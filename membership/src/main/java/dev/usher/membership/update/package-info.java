/// Changes the version of the sidecar's Director: the update drivers, their processes, and the verification
/// afterwards. Called by `app`; it blocks on threads of its own, and knows nothing of gateways.
@NullMarked
package dev.usher.membership.update;

import org.jspecify.annotations.NullMarked;
