/// Remembers episodes of loss, refusal, spooling and fallback, and unclean ends. It adds up what the data plane has
/// measured, and no decision depends on it. Imports `core`, the store and the JSON encoder.
@NullMarked
package dev.usher.gateway.control.incident;

import org.jspecify.annotations.NullMarked;
