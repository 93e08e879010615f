/// Relays syslog over TCP message by message, so that a Device's connection outlives those to the Directors.
/// [SyslogRelay] reads the Device; each [SyslogForwarder] delivers to one Director at a time. `data.pipeline` starts
/// them.
@NullMarked
package dev.usher.gateway.data.relay.syslog;

import org.jspecify.annotations.NullMarked;
