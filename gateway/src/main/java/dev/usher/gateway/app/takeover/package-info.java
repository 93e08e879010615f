/// Passes the listening sockets from systemd or from a running gateway to a new process, and carries the commands
/// for that and for `usher reload` over a Unix socket. Decision 0021 has the reasons.
@NullMarked
package dev.usher.gateway.app.takeover;

import org.jspecify.annotations.NullMarked;
