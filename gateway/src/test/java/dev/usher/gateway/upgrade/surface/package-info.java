/// Reads what programs can rely on from the code and from a running gateway: the API, configuration keys, commands,
/// metrics, cause codes, log fields and protocol messages. The comparison with releases and the reference pages use it.
@NullMarked
package dev.usher.gateway.upgrade.surface;

import org.jspecify.annotations.NullMarked;
