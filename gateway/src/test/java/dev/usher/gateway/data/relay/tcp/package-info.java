/// Tests of the TCP relay, and of what precedes its bytes.
@NullMarked
package dev.usher.gateway.data.relay.tcp;

import org.jspecify.annotations.NullMarked;
