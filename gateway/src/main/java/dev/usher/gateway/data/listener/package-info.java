/// Holds what the connections of one listener share: settings, limits, meters and logs.
@NullMarked
package dev.usher.gateway.data.listener;

import org.jspecify.annotations.NullMarked;
