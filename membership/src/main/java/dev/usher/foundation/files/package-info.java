/// Writes files that are never half-written, even after a power loss. Used for what a sidecar or gateway
/// must not lose: state, identity, encryption key, store copy.
@NullMarked
package dev.usher.foundation.files;

import org.jspecify.annotations.NullMarked;
