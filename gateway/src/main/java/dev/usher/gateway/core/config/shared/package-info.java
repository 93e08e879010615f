/// What the settings of the process, of listeners and of clusters have in common: forms of values, and the names and
/// addresses that a file has used so far. It imports none of those settings.
@NullMarked
package dev.usher.gateway.core.config.shared;

import org.jspecify.annotations.NullMarked;
