/// Turns flags into a gateway's configuration file: for the one-line start and its `--print`, and for `usher init`,
/// which adds certificates and secrets. Called by `app`; it imports the readers of `core.config` to check its output.
@NullMarked
package dev.usher.gateway.app.setup;

import org.jspecify.annotations.NullMarked;
