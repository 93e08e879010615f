/// Takes HTTP, TCP and UDP traffic from its socket to its relay and to the access log. Called by `data.server`.
@NullMarked
package dev.usher.gateway.data.pipeline;

import org.jspecify.annotations.NullMarked;
