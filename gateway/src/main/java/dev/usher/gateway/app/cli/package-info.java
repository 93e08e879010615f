/// The commands that call the management API of a gateway, the saved logins, and what all commands share: terminal,
/// output formats and wording of errors. Started by `app.Usher`; calls `app.client`.
@NullMarked
package dev.usher.gateway.app.cli;

import org.jspecify.annotations.NullMarked;
