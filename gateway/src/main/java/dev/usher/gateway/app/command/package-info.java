/// The commands that work on this machine, such as `validate`, `reload` and `certificate`. The main class lists them.
/// Those that call the management API are in `app.cli`.
@NullMarked
package dev.usher.gateway.app.command;

import org.jspecify.annotations.NullMarked;
