/// Generates keys and certificates for `usher certificate` and the quickstart.
///
/// Those that a running gateway issues to sidecars are made in `control.certificate`.
@NullMarked
package dev.usher.gateway.app.certificate;

import org.jspecify.annotations.NullMarked;
