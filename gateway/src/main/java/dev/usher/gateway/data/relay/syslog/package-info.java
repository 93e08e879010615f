/// Relays syslog over TCP message by message, so that a Device's connection outlives those to the Directors.
/// [SyslogRelay] reads the Device; `data.delivery` says where its messages go. `data.pipeline` starts it.
@NullMarked
package dev.usher.gateway.data.relay.syslog;

import org.jspecify.annotations.NullMarked;
