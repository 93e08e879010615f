/// What the relays of all protocols do with TCP connections: open one to a Director, pause its input, end its output.
/// Used by the other packages of `data.relay`, by `data.loop` and by `data.pipeline`.
@NullMarked
package dev.usher.gateway.data.relay.socket;

import org.jspecify.annotations.NullMarked;
