/// Tests of the syslog relay.
@NullMarked
package dev.usher.gateway.data.relay.syslog;

import org.jspecify.annotations.NullMarked;
